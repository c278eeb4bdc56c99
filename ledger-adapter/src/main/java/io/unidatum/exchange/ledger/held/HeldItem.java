package io.unidatum.exchange.ledger.held;

import java.util.Locale;

/**
 * An item that can be held for a retry or an operators' decision. Its kind and id identify it; the other fields are
 * null where they do not apply.
 *
 * @param amount units of 10<sup>-8</sup>.
 */
public record HeldItem(Kind kind, String id, String network, Long account, String asset, Long amount) {
    /** The reason for holding a DEC withdrawal of which the chain cannot show whether it was paid. */
    public static final String HISTORY_UNKNOWN = "the address's history cannot be checked";

    /** Begins the ids of deposits that only a balance shows. It is the word "unlisted" in ASCII. */
    public static final String UNLISTED_PREFIX = "756e6c6973746564";

    /** The type of a held item. */
    public enum Kind {
        DEPOSIT,
        WITHDRAWAL,
        /** Transactions that the nodes reported incompletely or inconsistently, and that may be deposits. */
        BLOCK,
        /** All withdrawals of an asset or, without an asset, of the whole exchange. */
        PAUSE;

        public String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** The state of the operators' decision. */
    public enum State {
        HELD,
        RELEASED,
        REJECTED;

        public static State of(final String text) {
            return valueOf(text.toUpperCase(Locale.ROOT));
        }

        public String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public static HeldItem deposit(
            final String id, final String network, final long account, final String asset, final long amount) {
        return new HeldItem(Kind.DEPOSIT, id, network, account, asset, amount);
    }

    public static HeldItem withdrawal(
            final long id, final String network, final long account, final String asset, final long amount) {
        return new HeldItem(Kind.WITHDRAWAL, Long.toString(id), network, account, asset, amount);
    }

    public static HeldItem block(final String id, final String network) {
        return new HeldItem(Kind.BLOCK, id, network, null, null, null);
    }

    public static HeldItem pause(final long id, final String asset) {
        return new HeldItem(Kind.PAUSE, Long.toString(id), null, null, asset, null);
    }

    static HeldItem pauseOfAll(final String id) {
        return new HeldItem(Kind.PAUSE, id, null, null, null, null);
    }
}
