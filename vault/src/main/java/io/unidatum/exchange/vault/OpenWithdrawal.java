package io.unidatum.exchange.vault;

import io.unidatum.exchange.network.Payment;

/** A withdrawal that is neither paid nor refused yet, with its address as the journal has it. */
record OpenWithdrawal(Payment.Withdrawal withdrawal, String asset, String address) {}
