package io.unidatum.exchange.gateway.core.auth;

import io.unidatum.exchange.client.view.ApiKeyView;
import io.unidatum.exchange.client.view.ShardedMap;
import io.unidatum.exchange.runtime.IpNetworks;
import java.util.Collection;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;

/**
 * API keys and firm memberships as of the last journal event. Written by the read model's thread; readable from any
 * thread.
 */
public final class ApiKeyDirectory {
    /** Guarded by {@code this}. A concurrent map with boxed ids would take more memory than the keys themselves. */
    private ShardedMap<ApiKeyView> keys = new ShardedMap<>();

    private final ConcurrentHashMap<Long, Long> masters = new ConcurrentHashMap<>();
    private volatile BooleanSupplier isComplete = () -> true;

    /**
     * Sets the test for whether the directory is up to date. Until it passes, new keys may be missing and revoked keys
     * may appear valid.
     */
    public void completeWhen(final BooleanSupplier caughtUp) {
        isComplete = caughtUp;
    }

    /** Adds or updates a key. */
    public synchronized void put(final ApiKeyView key) {
        keys.put(key.apiKeyId(), key);
    }

    /** Records a sub-account's master, which never changes. */
    public void putSubAccount(final long account, final long master) {
        masters.put(account, master);
    }

    /** Returns the master of a sub-account, or the account itself if it has no master. */
    public long firmOf(final long account) {
        final Long master = masters.get(account);
        return master == null ? account : master;
    }

    /** Replaces all keys with those of a state image. */
    public void replace(final Collection<ApiKeyView> all) {
        final ShardedMap<ApiKeyView> loaded = new ShardedMap<>();
        all.forEach(key -> loaded.put(key.apiKeyId(), key));
        synchronized (this) {
            keys = loaded;
        }
    }

    /**
     * Returns false if the caller's key has expired or been revoked, rotated or otherwise changed since authentication.
     */
    public boolean isUnchanged(final Caller caller) {
        return caller.key() == null
                || caller.key().equals(find(caller.apiKeyId())) && caller.key().isValidAt(System.currentTimeMillis());
    }

    /** Whether the key's allowlist permits a client address. The address is null if unknown. */
    public boolean isAllowedFrom(final ApiKeyView key, final String address) {
        try {
            return key.networks().isEmpty() || IpNetworks.parse(key.networks()).allow(address);
        } catch (final IllegalArgumentException ex) {
            // A newer version may have written a format that this one cannot parse. Fail closed.
            return false;
        }
    }

    /** Whether the keys are up to date with the journal. If not, a key may be missing or stale. */
    public boolean isComplete() {
        return isComplete.getAsBoolean();
    }

    /** Returns the key, or null if it does not exist. */
    public synchronized ApiKeyView find(final long apiKeyId) {
        return keys.get(apiKeyId);
    }
}
