/**
 * Pays withdrawals and sweeps deposits, and follows each payment until it is final. Start with {@code NetworkPayouts}.
 */
package io.unidatum.exchange.custody.payments;
