/** The payments of a file, whatever its format. This package knows neither the formats nor the ledger. */
package io.unidatum.exchange.cli.bank.statement;
