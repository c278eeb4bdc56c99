package io.unidatum.exchange.gateway.protocol.spotapi;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Client ids that the cluster does not store: the id of an OCO pair, or a new id for an amended order. They are local
 * to this gateway, and only the most recent are retained. Thread safe.
 */
final class ClientIdAliases {
    private static final int MAX_NAMES = 20_000;

    private record Name(long account, String text) {}

    private final Map<Name, Long> ids = new HashMap<>();
    private final Map<Long, Name> names = new LinkedHashMap<>();
    private final Map<Name, String> expected = new HashMap<>();
    private final Map<Name, Integer> pending = new HashMap<>();

    /** Registers an alias before placement, because the journal event may arrive before the response with the id. */
    synchronized void expect(final long account, final String ownName, final String text) {
        expected.put(new Name(account, ownName), text);
    }

    synchronized void placed(final long account, final String ownName) {
        expected.remove(new Name(account, ownName));
    }

    /** Returns the alias registered by {@link #expect}, or {@code ownName} if there is none. */
    synchronized String expected(final long account, final String ownName) {
        return expected.getOrDefault(new Name(account, ownName), ownName);
    }

    /** Marks an alias as pending until the amendment that may assign it has completed. */
    <T> CompletableFuture<T> whilePending(final long account, final String text, final CompletableFuture<T> amendment) {
        final Name name = new Name(account, text);
        countPending(name, 1);
        return amendment.whenComplete((amended, failure) -> countPending(name, -1));
    }

    private synchronized void countPending(final Name name, final int change) {
        pending.merge(name, change, (count, added) -> count + added == 0 ? null : count + added);
    }

    synchronized boolean isPending(final long account, final String text) {
        return pending.containsKey(new Name(account, text));
    }

    synchronized void assign(final long account, final String text, final long id) {
        forget(id);
        final Name name = new Name(account, text);
        final Long other = ids.put(name, id);
        if (other != null) {
            names.remove(other);
        }
        names.put(id, name);
        if (names.size() > MAX_NAMES) {
            forget(names.keySet().iterator().next());
        }
    }

    /** Returns the order or list id for an alias, or 0 if unknown. */
    synchronized long find(final long account, final String text) {
        return ids.getOrDefault(new Name(account, text), 0L);
    }

    /** Returns the alias of an id, or {@code other} if it has none. */
    synchronized String of(final long id, final String other) {
        final Name name = names.get(id);
        return name == null ? other : name.text();
    }

    private void forget(final long id) {
        final Name name = names.remove(id);
        if (name != null) {
            ids.remove(name);
        }
    }
}
