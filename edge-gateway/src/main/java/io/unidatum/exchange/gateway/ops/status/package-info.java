/**
 * The public status of the exchange. Every gateway samples availability once a second
 * ({@link io.unidatum.exchange.gateway.ops.status.StatusRecorder}) and writes a summary of each minute to one table in
 * PostgreSQL, from which all of them read uptime, latency and incidents
 * ({@link io.unidatum.exchange.gateway.ops.status.StatusRecords}). A second without a sample from any gateway counts as
 * an outage.
 */
package io.unidatum.exchange.gateway.ops.status;
