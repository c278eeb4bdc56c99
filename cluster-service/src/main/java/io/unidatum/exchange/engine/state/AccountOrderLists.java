package io.unidatum.exchange.engine.state;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/**
 * Maintains each account's open orders in a linked list, sorted by id. The links are order numbers in one dense array,
 * so adding or removing an order does not bring its neighbours into the cache.
 */
public final class AccountOrderLists {
    /** The order number that ends a list. */
    public static final int END = -1;

    private static final int INITIAL_CAPACITY = 1024;

    private final OrderPool pool;
    /** For each order number, its predecessor and then its successor. */
    private int[] links = new int[2 * INITIAL_CAPACITY];
    /** The highest id in any list so far. An order with a higher one is the last of its account. */
    private long highestId;

    AccountOrderLists(final OrderPool pool) {
        this.pool = pool;
    }

    /** The account's open order with the lowest id; null if it has none. */
    public EngineOrder first(final Account account) {
        return order(account.firstOrder);
    }

    /** The account's first open order whose id is at least the given one, or null. Searches from the newest. */
    public EngineOrder firstFrom(final Account account, final long id) {
        final EngineOrder first = first(account);
        if (first == null || first.id >= id) {
            return first;
        }
        EngineOrder found = null;
        for (EngineOrder order = order(account.lastOrder); order.id >= id; order = previous(order)) {
            found = order;
        }
        return found;
    }

    /** The open order of the same account with the next higher id; null if there is none. */
    public EngineOrder next(final EngineOrder order) {
        return order(links[successor(order.number)]);
    }

    /** The open order of the same account with the next lower id; null if there is none. */
    public EngineOrder previous(final EngineOrder order) {
        return order(links[predecessor(order.number)]);
    }

    /** Inserts an order in id order, searching from the tail because new orders have the highest ids. */
    void add(final EngineOrder order) {
        int before = order.account.lastOrder;
        while (order.id < highestId && before != END && pool.get(before).id > order.id) {
            before = links[predecessor(before)];
        }
        insertAfter(before, order);
    }

    /** Appends an order regardless of its id. The caller must call {@link #sort} afterwards. */
    void append(final EngineOrder order) {
        insertAfter(order.account.lastOrder, order);
    }

    void remove(final EngineOrder order) {
        join(order.account, links[predecessor(order.number)], links[successor(order.number)]);
    }

    /** Sorts the account's orders by id. Allocates. */
    public void sort(final Account account) {
        if (account.firstOrder == account.lastOrder) {
            return;
        }
        final List<EngineOrder> orders = new ArrayList<>();
        for (EngineOrder order = first(account); order != null; order = next(order)) {
            orders.add(order);
        }
        orders.sort(Comparator.comparingLong(order -> order.id));
        join(account, END, END);
        orders.forEach(this::append);
    }

    /** Prefetches an order's links; see {@code Lookahead}. */
    long touch(final EngineOrder order) {
        return predecessor(order.number) < links.length ? links[predecessor(order.number)] : 0;
    }

    private void insertAfter(final int before, final EngineOrder order) {
        if (successor(order.number) >= links.length) {
            links = Arrays.copyOf(links, 2 * pool.capacity());
        }
        final Account account = order.account;
        final int after =
                before == account.lastOrder ? END : before == END ? account.firstOrder : links[successor(before)];
        join(account, before, order.number);
        join(account, order.number, after);
        highestId = Math.max(highestId, order.id);
    }

    private void join(final Account account, final int before, final int after) {
        if (before == END) {
            account.firstOrder = after;
        } else {
            links[successor(before)] = after;
        }
        if (after == END) {
            account.lastOrder = before;
        } else {
            links[predecessor(after)] = before;
        }
    }

    private EngineOrder order(final int number) {
        return number == END ? null : pool.get(number);
    }

    private static int predecessor(final int number) {
        return 2 * number;
    }

    private static int successor(final int number) {
        return 2 * number + 1;
    }
}
