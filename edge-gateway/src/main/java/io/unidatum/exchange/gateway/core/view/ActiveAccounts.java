package io.unidatum.exchange.gateway.core.view;

import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * A short-lived value for each account that has been active recently. Obsolete values are swept out whenever the map
 * has doubled, so its size follows current activity and an update takes constant amortised time. Thread safe.
 */
public final class ActiveAccounts<V> {
    static final int MIN_SWEEP_SIZE = 1_024;

    private final ConcurrentHashMap<Long, V> values = new ConcurrentHashMap<>();
    private final Predicate<V> isObsolete;
    private volatile int sweepSize = MIN_SWEEP_SIZE;

    public ActiveAccounts(final Predicate<V> isObsolete) {
        this.isObsolete = isObsolete;
    }

    /** Returns an account's value, or null if it has none. */
    public V get(final long account) {
        return values.get(account);
    }

    /** Atomically replaces an account's value and returns the new one. Null stands for no value. */
    public V update(final long account, final UnaryOperator<V> change) {
        if (values.size() >= sweepSize) {
            values.values().removeIf(isObsolete);
            sweepSize = Math.max(MIN_SWEEP_SIZE, 2 * values.size());
        }
        return values.compute(account, (key, value) -> change.apply(value));
    }
}
