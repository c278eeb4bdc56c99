package io.unidatum.exchange.engine.model;

import java.math.BigInteger;

/** A withdrawal request. It is kept after completion, because it still counts towards the daily total. */
final class ModelWithdrawal {
    final long id;
    final ModelAccount account;
    final int asset;
    final long amount;
    final long fee;
    final long time;
    final String address;
    String beneficiary = "";
    boolean isOpen = true;

    ModelWithdrawal(
            final long id,
            final ModelAccount account,
            final int asset,
            final long amount,
            final long fee,
            final long time,
            final String address) {
        this.id = id;
        this.account = account;
        this.asset = asset;
        this.amount = amount;
        this.fee = fee;
        this.time = time;
        this.address = address;
    }

    BigInteger hold() {
        return isOpen ? Exact.of(amount).add(Exact.of(fee)) : BigInteger.ZERO;
    }

    long day() {
        return time / ModelState.DAY;
    }
}
