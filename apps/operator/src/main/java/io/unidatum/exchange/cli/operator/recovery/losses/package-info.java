/**
 * Finds the changes that a restore or a takeover has lost, by comparing the replaced database with the restored one.
 * This package uses only PostgreSQL, and sends no commands.
 */
package io.unidatum.exchange.cli.operator.recovery.losses;
