package io.unidatum.exchange.gateway.auth;

import io.unidatum.exchange.client.view.ApiKeyView;
import io.unidatum.exchange.runtime.IpNetworks;
import java.util.Collection;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;

/** API keys and firms as the journal last said they are. Written by the read model's thread, read by any. */
public final class ApiKeyDirectory {
    private final ConcurrentHashMap<Long, ApiKeyView> keys = new ConcurrentHashMap<>();
    private final ConcurrentHashMap<Long, Long> masters = new ConcurrentHashMap<>();
    private volatile BooleanSupplier isComplete = () -> true;

    /**
     * Sets who knows whether the keys are the present ones. Until then, one that is not here may exist all the same,
     * and one that is here may have been switched off.
     */
    public void completeWhen(final BooleanSupplier caughtUp) {
        isComplete = caughtUp;
    }

    /** Takes in a key that was created or changed. */
    public void put(final ApiKeyView key) {
        keys.put(key.apiKeyId(), key);
    }

    /** Takes in a sub-account. It never changes its firm. */
    public void putSubAccount(final long account, final long master) {
        masters.put(account, master);
    }

    /** The master of a sub-account; any other account itself. */
    public long firmOf(final long account) {
        final Long master = masters.get(account);
        return master == null ? account : master;
    }

    /** Starts over with what a state image holds. */
    public void replace(final Collection<ApiKeyView> all) {
        keys.keySet().retainAll(all.stream().map(ApiKeyView::apiKeyId).toList());
        all.forEach(this::put);
    }

    /** False if a caller's key has since been switched off, renewed or given other permissions, or has expired. */
    public boolean isUnchanged(final Caller caller) {
        return caller.key() == null
                || caller.key().equals(find(caller.apiKeyId())) && caller.key().isValidAt(System.currentTimeMillis());
    }

    /** Whether the key's owner allows its use from an address, which is null if it is not known. */
    public boolean isAllowedFrom(final ApiKeyView key, final String address) {
        try {
            return key.networks().isEmpty() || IpNetworks.parse(key.networks()).allow(address);
        } catch (final IllegalArgumentException ex) {
            // Written by something that knows more kinds of networks: rather nowhere than everywhere.
            return false;
        }
    }

    /** Whether the keys are what the journal says now; if not, one may be missing or have changed since. */
    public boolean isComplete() {
        return isComplete.getAsBoolean();
    }

    /** Null if there is no such key. */
    public ApiKeyView find(final long apiKeyId) {
        return keys.get(apiKeyId);
    }
}
