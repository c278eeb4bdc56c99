package io.unidatum.exchange.engine;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Maintains each account's open orders in an intrusive linked list, sorted by id. */
final class AccountOrders {
    private AccountOrders() {}

    /** Inserts an order in id order, searching from the tail because new orders have the highest ids. */
    static void add(final EngineOrder order) {
        final Account account = order.account;
        EngineOrder before = account.lastOrder;
        while (before != null && before.id > order.id) {
            before = before.previousOfAccount;
        }
        insertAfter(before, order);
    }

    /** Appends an order regardless of its id. The caller must call {@link #sort} afterwards. */
    static void append(final EngineOrder order) {
        insertAfter(order.account.lastOrder, order);
    }

    static void remove(final EngineOrder order) {
        final Account account = order.account;
        if (order.previousOfAccount == null) {
            account.firstOrder = order.nextOfAccount;
        } else {
            order.previousOfAccount.nextOfAccount = order.nextOfAccount;
        }
        if (order.nextOfAccount == null) {
            account.lastOrder = order.previousOfAccount;
        } else {
            order.nextOfAccount.previousOfAccount = order.previousOfAccount;
        }
        order.previousOfAccount = null;
        order.nextOfAccount = null;
    }

    /** Sorts the account's orders by id. Allocates. */
    static void sort(final Account account) {
        if (account.firstOrder == account.lastOrder) {
            return;
        }
        final List<EngineOrder> orders = new ArrayList<>();
        for (EngineOrder order = account.firstOrder; order != null; order = order.nextOfAccount) {
            orders.add(order);
        }
        orders.sort(Comparator.comparingLong(order -> order.id));
        account.firstOrder = null;
        account.lastOrder = null;
        orders.forEach(AccountOrders::append);
    }

    private static void insertAfter(final EngineOrder before, final EngineOrder order) {
        final Account account = order.account;
        final EngineOrder after = before == null ? account.firstOrder : before.nextOfAccount;
        order.previousOfAccount = before;
        order.nextOfAccount = after;
        if (before == null) {
            account.firstOrder = order;
        } else {
            before.nextOfAccount = order;
        }
        if (after == null) {
            account.lastOrder = order;
        } else {
            after.previousOfAccount = order;
        }
    }
}
