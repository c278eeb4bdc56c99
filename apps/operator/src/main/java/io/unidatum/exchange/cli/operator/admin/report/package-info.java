/**
 * {@code exchange admin report}: CSV files for the whole exchange. Each report is a {@code Report}, which streams one
 * query from a {@code LedgerSnapshot} to a {@code ReportOutput}.
 */
package io.unidatum.exchange.cli.operator.admin.report;
