/**
 * Embedded PostgreSQL and Redis for {@code exchange run}. Their binaries ship with the distribution and are extracted
 * into the data folder unless the build has prepared them. They run as separate processes, detached from the terminal
 * and supervised by the launcher.
 */
package io.unidatum.exchange.cli.embedded;
