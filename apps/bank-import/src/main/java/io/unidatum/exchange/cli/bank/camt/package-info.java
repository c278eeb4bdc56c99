/**
 * Reads camt.053 statements of ISO 20022. The standard fixes every field's meaning, so nothing is guessed. Start at
 * {@link io.unidatum.exchange.cli.bank.camt.CamtFile}.
 */
package io.unidatum.exchange.cli.bank.camt;
