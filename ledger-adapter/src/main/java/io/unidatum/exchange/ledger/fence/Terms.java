package io.unidatum.exchange.ledger.fence;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Holds the adapter's current term. The ledger's writer begins and ends terms. Other components work under the term
 * that they read, and reload their state when it changes. Thread safe.
 */
public final class Terms {
    private final AtomicLong superseded = new AtomicLong();
    private volatile Term current;

    /** Returns an instance with a permanent, unfenced term, for an adapter that is always active. */
    public static Terms always() {
        final Terms terms = new Terms();
        terms.current = Term.unfenced();
        return terms;
    }

    /** Returns the current term; empty while this adapter is not active. */
    public Optional<Term> current() {
        return Optional.ofNullable(current);
    }

    /** Whether a term has not ended, as far as this process knows. */
    public boolean isCurrent(final Term term) {
        return current == term;
    }

    /** Begins a new term after a promotion. Writer thread only. */
    public Term begin(final long token) {
        final Term term = Term.of(token);
        current = term;
        return term;
    }

    /** Ends the current term. Writer thread only. */
    public void end() {
        current = null;
    }

    /**
     * Records a token higher than this adapter's, as seen after another adapter's promotion or a database restore. The
     * adapter must step down, and its next token must exceed this one.
     */
    public void superseded(final long token) {
        superseded.accumulateAndGet(token, Math::max);
    }

    /** The greatest token that is known to belong to another term; 0 if none is known. */
    public long supersededToken() {
        return superseded.get();
    }
}
