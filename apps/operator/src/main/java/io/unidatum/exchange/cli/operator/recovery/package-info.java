/**
 * Repairs what a restore or a takeover has lost: {@code settlement adopt} and {@code promote}. Start with
 * {@code RecoveryRun}. The package {@code losses} finds what is to be repaired.
 */
package io.unidatum.exchange.cli.operator.recovery;
