/**
 * Reads a CSV or camt.053 file of payments. {@code Proposal} guesses the reading of a CSV file, and {@code RowReader}
 * applies a reading without guessing. Start at {@link io.unidatum.exchange.cli.bank.statement.BankFile}.
 */
package io.unidatum.exchange.cli.bank.statement;
