package io.unidatum.exchange.engine.state.accounts;

import io.unidatum.exchange.engine.base.FixedText;
import io.unidatum.exchange.engine.base.SnapshotBarrier;
import io.unidatum.exchange.sbe.common.KeyOwner;
import java.util.Collection;
import java.util.NavigableMap;
import java.util.TreeMap;

/** API keys by id. Gateways use them for authentication; their spending limits are in {@code SpendingLimitRegistry}. */
public final class ApiKeys {
    /**
     * The current state of a key. {@code permissions} holds ApiPermissions bits. An {@code expireTime} of 0 means no
     * expiry, and an empty {@code networks} allows all networks. The {@code owner} is null if the key is older than
     * encoding version 14.
     */
    public record ApiKey(
            long id,
            long account,
            long generation,
            int permissions,
            boolean enabled,
            long expireTime,
            FixedText networks,
            KeyOwner owner) {
        /** Whether the key has an expiry or a network restriction, which requires encoding version 5. */
        public boolean isRestricted() {
            return expireTime != 0 || !networks.isEmpty();
        }

        public ApiKey revoked() {
            return new ApiKey(id, account, generation, permissions, false, expireTime, networks, owner);
        }
    }

    private final TreeMap<Long, ApiKey> keys = new TreeMap<>();
    private final SnapshotBarrier barrier;
    private final AccountDetails details;

    public ApiKeys(final SnapshotBarrier barrier, final AccountDetails details) {
        this.details = details;
        this.barrier = barrier;
    }

    public int size() {
        return keys.size();
    }

    public ApiKey get(final long id) {
        return keys.get(id);
    }

    public void set(final int owner, final ApiKey key) {
        barrier.preserveApiKey(key.id());
        if (keys.put(key.id(), key) == null) {
            details.addApiKey(owner, key.id());
        }
    }

    /** The live map, which callers must not change. */
    public NavigableMap<Long, ApiKey> byId() {
        return keys;
    }

    /** All keys by ascending id. */
    public Collection<ApiKey> sorted() {
        return keys.values();
    }
}
