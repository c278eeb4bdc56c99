package io.unidatum.exchange.gateway.core.alias;

import io.unidatum.exchange.gateway.core.orders.OrderRef;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The aliases that this gateway gave last. They work before they are stored, and without PostgreSQL. Thread safe. */
final class RecentAliases {
    static final int MAX_PER_NAME = 4;

    private static final int MAX_NAMES = 20_000;

    private final Map<Alias.Key, List<Alias>> byName = new LinkedHashMap<>();
    private final Map<FirstOrder, String> listNames = new HashMap<>();

    private record FirstOrder(long account, OrderRef order) {
        static FirstOrder of(final Alias alias) {
            return new FirstOrder(alias.key().account(), alias.order());
        }
    }

    /** Adds, changes or withdraws an alias, and returns whether that has changed anything. */
    synchronized boolean put(final Alias alias) {
        final List<Alias> before = find(alias.key());
        if (before.contains(alias)) {
            return false;
        }
        final List<Alias> after = new ArrayList<>(before);
        after.removeIf(other -> other.givenNs() == alias.givenNs());
        if (!alias.isWithdrawn()) {
            after.add(alias);
        }
        if (after.size() > MAX_PER_NAME) {
            after.remove(0);
        }

        remove(alias.key());
        if (!after.isEmpty()) {
            add(alias.key(), after);
        }
        if (byName.size() > MAX_NAMES) {
            remove(byName.keySet().iterator().next());
        }
        return true;
    }

    /** Returns the aliases of a name, oldest first. */
    synchronized List<Alias> find(final Alias.Key key) {
        return byName.getOrDefault(key, List.of());
    }

    /** Returns the alias of the list that begins with an order, or {@code other} if it has none. */
    synchronized String nameOfList(final long account, final OrderRef first, final String other) {
        return listNames.getOrDefault(new FirstOrder(account, first), other);
    }

    private void add(final Alias.Key key, final List<Alias> aliases) {
        byName.put(key, List.copyOf(aliases));
        if (key.kind() == Alias.Kind.LIST) {
            aliases.forEach(alias -> listNames.put(FirstOrder.of(alias), key.name()));
        }
    }

    private void remove(final Alias.Key key) {
        final List<Alias> removed = byName.remove(key);
        if (removed != null && key.kind() == Alias.Kind.LIST) {
            removed.forEach(alias -> listNames.remove(FirstOrder.of(alias), key.name()));
        }
    }
}
