/**
 * Reads a CSV or camt.053 file of payments, as banks export it and as people save it again. It knows neither the
 * cluster nor the ledger. Start at {@link io.unidatum.exchange.cli.operator.payments.PaymentSource}.
 */
package io.unidatum.exchange.cli.operator.payments;
