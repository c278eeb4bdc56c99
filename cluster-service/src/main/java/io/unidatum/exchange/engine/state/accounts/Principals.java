package io.unidatum.exchange.engine.state.accounts;

import io.unidatum.exchange.engine.base.Bytes32;
import io.unidatum.exchange.engine.base.EngineLimits;
import io.unidatum.exchange.sbe.common.Role;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Maps public keys to roles. */
public final class Principals {
    /** A key's role. A revoked key is kept as a disabled grant. */
    public record Grant(Bytes32 key, Role role, boolean enabled) {}

    private final Map<Bytes32, Grant> grants = new HashMap<>();

    /** Caches the last lookup by identity. A few sessions send most commands, and each reuses its key object. */
    private Bytes32 lastKey;

    private Grant lastGrant;

    public boolean isFull() {
        return grants.size() >= EngineLimits.MAX_PRINCIPALS;
    }

    public boolean contains(final Bytes32 key) {
        return grants.containsKey(key);
    }

    /** The key's current role; null if it has none. */
    public Role roleOf(final Bytes32 key) {
        if (key != lastKey) {
            lastGrant = grants.get(key);
            lastKey = key;
        }
        final Grant grant = lastGrant;
        return grant == null || !grant.enabled() ? null : grant.role();
    }

    public void set(final Bytes32 key, final Role role, final boolean enabled) {
        lastKey = null;
        lastGrant = null;
        grants.put(key, new Grant(key, role, enabled));
    }

    /** Whether this change would leave the exchange without an enabled operator. */
    public boolean wouldRemoveLastOperator(final Bytes32 key, final Role role, final boolean enabled) {
        if (role == Role.OPERATOR && enabled) {
            return false;
        }
        for (final Grant grant : grants.values()) {
            if (grant.role() == Role.OPERATOR && grant.enabled() && !grant.key().equals(key)) {
                return false;
            }
        }
        return true;
    }

    /** Returns all grants, sorted by the unsigned words of their keys. */
    public List<Grant> sorted() {
        final List<Grant> sorted = new ArrayList<>(grants.values());
        sorted.sort((a, b) -> compare(a.key(), b.key()));
        return sorted;
    }

    private static int compare(final Bytes32 a, final Bytes32 b) {
        int result = Long.compareUnsigned(a.w0(), b.w0());
        result = result != 0 ? result : Long.compareUnsigned(a.w1(), b.w1());
        result = result != 0 ? result : Long.compareUnsigned(a.w2(), b.w2());
        return result != 0 ? result : Long.compareUnsigned(a.w3(), b.w3());
    }
}
