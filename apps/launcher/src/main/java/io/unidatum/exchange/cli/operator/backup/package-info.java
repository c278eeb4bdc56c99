/**
 * Backs up and restores the cluster, and lists the records that a restore loses. Start with
 * {@link io.unidatum.exchange.cli.operator.backup.BackupCommand}.
 */
package io.unidatum.exchange.cli.operator.backup;
