/**
 * Backs up and restores the cluster and PostgreSQL, and lists the records that a restore loses. Start with
 * {@code BackupRound} and {@link io.unidatum.exchange.cli.operator.backup.RestoreCommand}.
 */
package io.unidatum.exchange.cli.operator.backup;
