package io.unidatum.exchange.engine.state.trading;

import static io.unidatum.exchange.engine.state.trading.OrderRecords.NO_ORDER;

import io.unidatum.exchange.engine.state.accounts.AccountRecords;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Maintains each account's open orders in a linked list, sorted by id. */
public final class AccountOrderLists {
    private final OrderRecords orders;
    private final AccountRecords accounts;

    /** The highest id in any list so far. An order with a higher one is the last of its account. */
    private long highestId;

    public AccountOrderLists(final OrderRecords orders, final AccountRecords accounts) {
        this.orders = orders;
        this.accounts = accounts;
    }

    /** The account's open order with the lowest id; NO_ORDER if it has none. */
    public int first(final int account) {
        return accounts.firstOrder(account);
    }

    /** The account's first open order whose id is at least the given one, or NO_ORDER. Searches from the newest. */
    public int firstFrom(final int account, final long id) {
        final int first = first(account);
        if (first == NO_ORDER || orders.id(first) >= id) {
            return first;
        }
        int found = NO_ORDER;
        for (int order = accounts.lastOrder(account); orders.id(order) >= id; order = previous(order)) {
            found = order;
        }
        return found;
    }

    /** The open order of the same account with the next higher id; NO_ORDER if there is none. */
    public int next(final int order) {
        return orders.newer(order);
    }

    /** The open order of the same account with the next lower id; NO_ORDER if there is none. */
    public int previous(final int order) {
        return orders.older(order);
    }

    /** Inserts an order in id order, searching from the tail because new orders have the highest ids. */
    void add(final int account, final int order, final long id) {
        if (id > highestId) {
            highestId = id;
            append(orders, accounts, account, order);
        } else {
            insert(account, order);
        }
    }

    /** Adds an order regardless of its id. The caller must call {@link #sort} afterwards. */
    void restore(final int account, final int order) {
        highestId = Math.max(highestId, orders.id(order));
        append(orders, accounts, account, order);
    }

    static void remove(final OrderRecords orders, final AccountRecords accounts, final int account, final int order) {
        join(orders, accounts, account, orders.older(order), orders.newer(order));
    }

    /** Sorts the account's orders by id. Allocates. */
    public void sort(final int account) {
        if (accounts.openOrders(account) < 2) {
            return;
        }
        final List<Integer> sorted = new ArrayList<>();
        for (int order = first(account); order != NO_ORDER; order = next(order)) {
            sorted.add(order);
        }
        sorted.sort(Comparator.comparingLong(orders::id));
        join(orders, accounts, account, NO_ORDER, NO_ORDER);
        sorted.forEach(order -> append(orders, accounts, account, order));
    }

    private static void append(
            final OrderRecords orders, final AccountRecords accounts, final int account, final int order) {
        final int last = accounts.lastOrder(account);
        accounts.lastOrder(account, order);
        accounts.firstOrder(account, ifNone(last, order, accounts.firstOrder(account)));

        orders.older(order, last);
        orders.newer(order, NO_ORDER);
        orders.newer(last, order);
    }

    private void insert(final int account, final int order) {
        int before = accounts.lastOrder(account);
        int after = NO_ORDER;
        while (before != NO_ORDER && orders.id(before) > orders.id(order)) {
            after = before;
            before = previous(before);
        }
        join(orders, accounts, account, before, order);
        join(orders, accounts, account, order, after);
    }

    private static void join(
            final OrderRecords orders,
            final AccountRecords accounts,
            final int account,
            final int before,
            final int after) {
        orders.newer(before, after);
        orders.older(after, before);
        accounts.firstOrder(account, ifNone(before, after, accounts.firstOrder(account)));
        accounts.lastOrder(account, ifNone(after, before, accounts.lastOrder(account)));
    }

    /** Chooses without a branch, because whether an order is at an end of its list cannot be predicted. */
    private static int ifNone(final int order, final int then, final int otherwise) {
        return otherwise ^ (otherwise ^ then) & order - 1 >> Integer.SIZE - 1;
    }
}
