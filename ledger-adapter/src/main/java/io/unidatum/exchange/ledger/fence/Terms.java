package io.unidatum.exchange.ledger.fence;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Whether this adapter is the active one, and by which term. The ledger's writer begins and ends terms; everything else
 * asks, works under the term that it found, and begins anew under the next one. Thread safe.
 */
public final class Terms {
    private final AtomicLong superseded = new AtomicLong();
    private volatile Term current;

    /** Constructs it for an adapter that is not active yet. */
    public Terms() {}

    /** For an adapter that is always active: terms whose current one is not fenced. */
    public static Terms always() {
        final Terms terms = new Terms();
        terms.current = Term.unfenced();
        return terms;
    }

    /** The term by which this adapter is active; empty while it stands by. */
    public Optional<Term> current() {
        return Optional.ofNullable(current);
    }

    /** Whether a term has not ended, as far as this process knows. */
    public boolean isCurrent(final Term term) {
        return current == term;
    }

    /** This adapter was promoted: begins a new term. Writer's thread. */
    public Term begin(final long token) {
        final Term term = Term.of(token);
        current = term;
        return term;
    }

    /** This adapter is active no more. Writer's thread. */
    public void end() {
        current = null;
    }

    /**
     * Somebody has seen a greater token than this adapter's: it must step down, and be promoted above that token if it
     * is promoted again. That is so after another one's promotion, and when the database was restored to an older
     * state.
     */
    public void superseded(final long token) {
        superseded.accumulateAndGet(token, Math::max);
    }

    /** The greatest token that is known to belong to another term; 0 if none is known. */
    public long supersededToken() {
        return superseded.get();
    }
}
