/** The commands that move old orders, trades and ledger entries to files and back. */
package io.unidatum.exchange.cli.operator.history;
