/**
 * The import of bank statements and other lists of payments. It plans an import, and leaves the sending of deposits to
 * the command. It credits only by a standard or by a reading that an operator has confirmed, and never a doubtful row.
 * Start at {@link io.unidatum.exchange.cli.bank.BankFile}.
 */
package io.unidatum.exchange.cli.bank;
