package io.unidatum.exchange.ledger.rows;

/** The type of a ledger entry. The codes are stored, so they must never change. */
public enum LedgerKind {
    TRADE(1),
    FEE(2),
    DEPOSIT(3),
    ADJUSTMENT(4),
    WITHDRAWAL(5),
    TRANSFER(6);

    private final int code;

    LedgerKind(final int code) {
        this.code = code;
    }

    public int code() {
        return code;
    }
}
