/**
 * The import of bank statements and other lists of payments. It decides which rows are new, and leaves the sending of
 * deposits to the command. No doubtful row is credited. Start at {@link io.unidatum.exchange.cli.bank.ImportPreview}.
 */
package io.unidatum.exchange.cli.bank;
