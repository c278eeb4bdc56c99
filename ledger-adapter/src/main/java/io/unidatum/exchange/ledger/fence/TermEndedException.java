package io.unidatum.exchange.ledger.fence;

import java.sql.SQLException;

/** A later term has begun, so nothing more may be written in this one. */
public final class TermEndedException extends SQLException {
    private static final long serialVersionUID = 1L;

    public TermEndedException(final long token) {
        super("term " + token + " has ended: this ledger adapter has reconnected, or another one has become active");
    }
}
