/**
 * Shared PostgreSQL access, for one server or a primary with standbys. Needs the driver at run time only. Start with
 * {@link io.unidatum.exchange.runtime.postgres.PostgresServers}.
 */
package io.unidatum.exchange.runtime.postgres;
