/**
 * The signed interface of a firm's back end, which {@code docs/back-end.yaml} describes. Start with {@code Requests}.
 *
 * <p>This package writes nothing to PostgreSQL. Each change is one command, whose events carry the back end's own id,
 * so no crash can leave half of it. The numbers of accounts and keys are derived from that id. Concurrent and repeated
 * requests therefore ask for the same number, which the cluster grants once.
 */
package io.unidatum.exchange.backend;
