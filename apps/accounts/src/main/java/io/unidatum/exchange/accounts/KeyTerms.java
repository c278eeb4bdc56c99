package io.unidatum.exchange.accounts;

import java.time.Instant;

/**
 * The attributes of an API key as they are stored in the cluster.
 *
 * @param generation the version of its secret; raising it invalidates earlier secrets.
 * @param mayTrade whether it may place orders; it may always read.
 * @param expiresAt the expiry time, or null if it never expires.
 * @param networks the comma-separated networks from which it is accepted; empty allows all.
 */
record KeyTerms(
        long id,
        long account,
        long generation,
        boolean mayTrade,
        boolean mayWithdraw,
        Instant expiresAt,
        String networks) {}
