package io.unidatum.exchange.gateway.core.view;

import io.unidatum.exchange.client.view.AccountView;
import io.unidatum.exchange.client.view.ExchangeView;
import io.unidatum.exchange.client.view.OrderView;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Selects a page of an account's orders from the view, and stops reading once the page is full. Stateless. */
final class OrderSelection {
    private static final Comparator<OrderView> OLDEST_FIRST = Comparator.comparingLong(OrderView::orderId);

    private OrderSelection() {}

    /** Returns the orders in the filter's sort order, with one extra order if there is a further page. */
    static List<OrderView> page(final ExchangeView view, final AccountView account, final OrderFilter filter) {
        final List<OrderView> found = new ArrayList<>();
        if (isByClientId(filter)) {
            view.orders(account.account(), filter.clientOrderId())
                    .filter(order -> matches(filter, order))
                    .forEach(found::add);
        } else {
            open(view, account, filter).forEach(found::add);
            if (filter.wantsClosed()) {
                account.closedOrders().stream()
                        .filter(order -> matches(filter, order))
                        .forEach(found::add);
            }
        }
        found.sort(filter.span().oldestFirst() ? OLDEST_FIRST : OLDEST_FIRST.reversed());
        return found.size() > filter.limit() ? found.subList(0, filter.limit() + 1) : found;
    }

    /** Whether selecting and copying a page may take long; see {@link ReadModel#isLong}. */
    static boolean isLong(final AccountView account, final OrderFilter filter) {
        if (isByClientId(filter)) {
            return false;
        }
        final int open = wantsOpen(filter) ? account.openOrders().size() : 0;
        final int closed = filter.wantsClosed() ? account.closedOrders().size() : 0;
        final int copied = Math.min(filter.limit(), open + closed);
        return ReadModel.isLong(closed + (skipsOpenOrders(filter) ? open : copied), copied);
    }

    private static boolean skipsOpenOrders(final OrderFilter filter) {
        return filter.instrumentId() != 0
                || filter.clientOrderId() != null
                || !filter.statuses().containsAll(OrderFilter.OPEN)
                || !filter.span().equals(Span.newest(filter.limit()));
    }

    private static boolean isByClientId(final OrderFilter filter) {
        return filter.clientOrderId() != null && !filter.clientOrderId().isEmpty();
    }

    private static boolean wantsOpen(final OrderFilter filter) {
        return !Collections.disjoint(filter.statuses(), OrderFilter.OPEN);
    }

    private static Stream<OrderView> open(
            final ExchangeView view, final AccountView account, final OrderFilter filter) {
        if (!wantsOpen(filter)) {
            return Stream.empty();
        }
        final Span span = filter.span();
        final OrderView endOfPreviousPage = view.order(span.oldestFirst() ? span.fromId() - 1 : span.beforeId());
        return account.openOrders(endOfPreviousPage, span.oldestFirst())
                .filter(order -> matches(filter, order))
                .limit(filter.limit() + 1L);
    }

    private static boolean matches(final OrderFilter filter, final OrderView order) {
        return filter.span().contains(order.orderId(), order.acceptedTime())
                && filter.statuses().contains(order.status())
                && (filter.instrumentId() == 0 || filter.instrumentId() == order.instrumentId())
                && (filter.clientOrderId() == null || filter.clientOrderId().equals(order.clientOrderId()));
    }
}
