package io.unidatum.exchange.cli.operator.state;

import io.unidatum.exchange.client.journal.SnapshotMessageHandler;
import io.unidatum.exchange.client.view.AccountView;
import io.unidatum.exchange.client.view.ExchangeView;
import io.unidatum.exchange.client.view.OrderView;
import io.unidatum.exchange.client.view.WithdrawalView;
import io.unidatum.exchange.protocol.StateExtract;
import io.unidatum.exchange.protocol.StateQuery;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * One page of the result of a {@link StateQuery}.
 *
 * @param view contains the reference data and the requested details. It may or may not contain other state.
 * @param accounts the selected accounts on this page.
 * @param orderCounts gives a selected account's number of open orders, even if the view does not have the orders.
 */
public record StatePage(ExchangeView view, List<AccountView> accounts, ToIntFunction<AccountView> orderCounts) {
    /** Decodes a node's response. */
    static StatePage of(final StateExtract extract) {
        final ExchangeView view = new ExchangeView();
        decode(extract, view);
        final List<AccountView> accounts = new ArrayList<>();
        final Map<Long, Integer> counts = new HashMap<>();
        for (final StateExtract.Selected selected : extract.accounts()) {
            accounts.add(view.account(selected.account()));
            counts.put(selected.account(), selected.openOrders());
        }
        return new StatePage(view, accounts, account -> counts.get(account.account()));
    }

    /** Evaluates a query on a complete view. The result is a single page, whatever the query's limit. */
    static StatePage of(final ExchangeView view, final StateQuery query) {
        return new StatePage(view, select(view, query).toList(), account -> account.openOrders()
                .size());
    }

    public static void decode(final StateExtract extract, final SnapshotMessageHandler handler) {
        final UnsafeBuffer buffer = new UnsafeBuffer(extract.messages());
        final MessageHeaderDecoder header = new MessageHeaderDecoder();
        int offset = 0;
        while (offset < buffer.capacity()) {
            final int block = offset + MessageHeaderDecoder.ENCODED_LENGTH;
            header.wrap(buffer, offset);
            buffer.boundsCheck(block, header.blockLength());
            handler.onSnapshotMessage(header.templateId(), buffer, block, header.blockLength(), header.version());
            offset = block + header.blockLength();
        }
    }

    public int openOrderCount(final AccountView account) {
        return orderCounts.applyAsInt(account);
    }

    /** The open withdrawals of the selected accounts, if the query requested them. */
    public Stream<WithdrawalView> withdrawals() {
        return accounts.stream().flatMap(account -> account.openWithdrawals().stream());
    }

    /** Returns this page with only some of its accounts selected. */
    public StatePage filter(final Predicate<AccountView> condition) {
        return new StatePage(view, accounts.stream().filter(condition).toList(), orderCounts);
    }

    private static Stream<AccountView> select(final ExchangeView view, final StateQuery query) {
        return switch (query.scope()) {
            case LISTED -> query.ids().stream().distinct().map(view::account).filter(Objects::nonNull);
            case FIRM -> Stream.ofNullable(view.account(query.id())).flatMap(AccountView::firm);
            case OWNER_OF_ORDER ->
                Stream.ofNullable(view.order(query.id()))
                        .filter(OrderView::isOpen)
                        .map(order -> view.account(order.account()));
            case OWNER_OF_WITHDRAWAL ->
                where(view, account -> account.openWithdrawals().stream()
                        .anyMatch(open -> open.withdrawalId() == query.id()));
            case LAST_BELOW ->
                where(view, account -> account.account() < query.id())
                        .max(Comparator.comparingLong(AccountView::account))
                        .stream();
            case ALL -> where(view, account -> account.account() >= query.id());
            case WITHDRAWING ->
                where(
                        view,
                        account -> account.account() >= query.id()
                                && !account.openWithdrawals().isEmpty());
            case PREFIX ->
                where(view, account -> Long.toString(account.account()).startsWith(Long.toString(query.id())));
        };
    }

    private static Stream<AccountView> where(final ExchangeView view, final Predicate<AccountView> condition) {
        return view.accounts().stream().filter(condition);
    }
}
