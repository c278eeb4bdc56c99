/**
 * Decides which rows of a file are new, by comparing them with each other and with the ledger. Start at
 * {@link io.unidatum.exchange.cli.bank.plan.ImportPlanner}.
 */
package io.unidatum.exchange.cli.bank.plan;
