package io.unidatum.exchange.accounts;

import java.time.Instant;

/**
 * A key as the cluster is to know it.
 *
 * @param generation of its secret; a later one makes an earlier secret worthless.
 * @param mayTrade whether it may place orders; it may always read.
 * @param expiresAt null: never.
 * @param networks that it is accepted from, separated by commas; empty: all.
 */
record KeyTerms(
        long id,
        long account,
        long generation,
        boolean mayTrade,
        boolean mayWithdraw,
        Instant expiresAt,
        String networks) {}
