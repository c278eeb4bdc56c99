/**
 * Finds the changes that a restore or a takeover has lost, by comparing the replaced database with the restored one.
 * This package uses only PostgreSQL. The package {@code admin} sends the commands that repair the cluster's state.
 */
package io.unidatum.exchange.cli.operator.recovery;
