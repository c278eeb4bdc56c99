/**
 * Reads a CSV file of payments. {@link io.unidatum.exchange.cli.bank.csv.Proposal} guesses a reading, and
 * {@link io.unidatum.exchange.cli.bank.csv.RowReader} applies a reading without guessing. Start at
 * {@link io.unidatum.exchange.cli.bank.csv.CsvFile}.
 */
package io.unidatum.exchange.cli.bank.csv;
