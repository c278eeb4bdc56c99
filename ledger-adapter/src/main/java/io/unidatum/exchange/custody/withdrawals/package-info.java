/**
 * Checks each withdrawal, and assigns it to the one payer that may end it. Start with {@code WithdrawalScreeningAgent}.
 */
package io.unidatum.exchange.custody.withdrawals;
