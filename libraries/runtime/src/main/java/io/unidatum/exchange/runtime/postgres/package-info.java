/**
 * Shared PostgreSQL access. {@link io.unidatum.exchange.runtime.postgres.PostgresServers} connects to one server or to
 * a primary with standbys, {@link io.unidatum.exchange.runtime.postgres.PoolBuilder} pools its connections, and
 * {@link io.unidatum.exchange.runtime.postgres.Migrations} brings a schema up to date. A module that uses them declares
 * the driver, HikariCP and Flyway itself.
 */
package io.unidatum.exchange.runtime.postgres;
