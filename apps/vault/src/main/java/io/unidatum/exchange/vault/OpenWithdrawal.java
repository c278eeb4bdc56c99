package io.unidatum.exchange.vault;

import io.unidatum.exchange.network.Payment;

/** A withdrawal that has neither completed nor failed. The address is in the journal's format. */
record OpenWithdrawal(Payment.Withdrawal withdrawal, String asset, String address) {}
