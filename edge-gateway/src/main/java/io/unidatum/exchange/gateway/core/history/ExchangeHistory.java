package io.unidatum.exchange.gateway.core.history;

import io.unidatum.exchange.client.view.AccountView;
import io.unidatum.exchange.client.view.BalanceView;
import io.unidatum.exchange.client.view.ExchangeView;
import io.unidatum.exchange.gateway.core.market.FeedMessage;
import io.unidatum.exchange.gateway.core.market.MarketHub;
import io.unidatum.exchange.gateway.core.market.RecentTrades;
import io.unidatum.exchange.gateway.core.view.Fill;
import io.unidatum.exchange.gateway.core.view.InstrumentInfo;
import io.unidatum.exchange.gateway.core.view.OrderFilter;
import io.unidatum.exchange.gateway.core.view.OrderRecord;
import io.unidatum.exchange.gateway.core.view.ReadModel;
import io.unidatum.exchange.gateway.core.view.Span;
import io.unidatum.exchange.sbe.common.Side;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/**
 * Serves historical queries from the ledger's tables, supplemented by the feed's latest trades and the read model. The
 * guarantees of {@link TradingHistory} also apply to the queries about account balances.
 */
public final class ExchangeHistory implements TradingHistory {
    private final History history;
    private final ReadModel readModel;
    private final OrderFinder orders;
    private final MarketHub hub;
    private final Executor hubLoop;
    private final Duration wait;
    private final TradeBackfiller past;
    private final Statements statements;

    /**
     * Creates the service.
     *
     * @param history null if PostgreSQL is not configured.
     * @param wait the maximum time for the ledger to catch up.
     */
    public ExchangeHistory(
            final History history,
            final ReadModel readModel,
            final OrderFinder orders,
            final MarketHub hub,
            final Executor hubLoop,
            final Duration wait) {
        this.history = history;
        this.readModel = readModel;
        this.orders = orders;
        this.hub = hub;
        this.hubLoop = hubLoop;
        this.wait = wait;
        this.past = new TradeBackfiller(hub, hubLoop, history);
        this.statements = new Statements(history, wait);
    }

    @Override
    public CompletableFuture<List<Candle>> candles(
            final InstrumentInfo instrument,
            final CandleInterval interval,
            final long fromNs,
            final long beforeNs,
            final int limit) {
        return fromFeed(instrument)
                .thenCompose(fromFeed -> history.queryPatiently(fromFeed.need(), connection -> {
                    final long nowNs = TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis());
                    return new CandleQuery(instrument.instrumentId(), interval, fromNs, beforeNs, limit, nowNs)
                            .read(connection, fromFeed.trades());
                }));
    }

    @Override
    public CompletableFuture<Page<FeedMessage.Trade>> trades(final InstrumentInfo instrument, final Span span) {
        return fromFeed(instrument).thenCompose(fromFeed -> history.queryPatiently(
                        fromFeed.need(), Stored.of(0, TradeRows.of(instrument.instrumentId(), span)))
                .thenApply(written -> written.archived()
                        .mark(
                                merge(span, written.value(), fromFeed.trades()),
                                TimedTable.TRADES,
                                span,
                                FeedMessage.Trade::tradeId)));
    }

    @Override
    public CompletableFuture<Boolean> completeLatest(final InstrumentInfo instrument, final int count) {
        return past.complete(instrument, count);
    }

    private static Page<FeedMessage.Trade> merge(
            final Span span, final List<FeedMessage.Trade> written, final List<FeedMessage.Trade> recent) {
        final NavigableMap<Long, FeedMessage.Trade> byId = new TreeMap<>();
        written.forEach(trade -> byId.put(trade.tradeId(), trade));
        recent.stream()
                .filter(trade -> span.contains(trade.tradeId(), trade.timeNs()))
                .forEach(trade -> byId.putIfAbsent(trade.tradeId(), trade));
        final var inOrder = span.oldestFirst() ? byId : byId.descendingMap();
        return Page.of(List.copyOf(inOrder.values()), span.limit(), null, 0);
    }

    @Override
    public CompletableFuture<Page<Fill>> fills(final FillFilter filter, final long minSequence) {
        return queryAccounts(
                        filter.account(),
                        filter.withSubAccounts(),
                        minSequence,
                        ExchangeHistory::lastFill,
                        accounts -> Stored.of(filter.account(), FillRows.of(accounts, filter)))
                .thenApply(result -> {
                    final Stored<List<Fill>> fills = result.value();
                    final Page<Fill> page = Page.ofWhole(
                            fills.value(),
                            filter.span().limit(),
                            Fill::tradeId,
                            readModel.warning(),
                            result.sequence());
                    return fills.archived().mark(page, filter);
                });
    }

    /**
     * Returns an account's ledger entries. The entries of one event are never split across pages.
     *
     * @param withSubAccounts whether to include sub-accounts.
     * @param asset null for all.
     */
    public CompletableFuture<Page<LedgerEntry>> ledger(
            final long account,
            final boolean withSubAccounts,
            final String asset,
            final Span span,
            final long minSequence) {
        return requireAsset(account, asset, minSequence)
                .thenCompose(known -> queryAccounts(
                        account,
                        withSubAccounts,
                        minSequence,
                        ExchangeHistory::lastChange,
                        accounts -> Stored.of(account, LedgerRows.of(accounts, asset, span))))
                .thenApply(result -> {
                    final Stored<List<LedgerEntry>> entries = result.value();
                    final Page<LedgerEntry> page = Page.ofWhole(
                            entries.value(),
                            span.limit(),
                            LedgerEntry::sequence,
                            readModel.warning(),
                            result.sequence());
                    return entries.archived().mark(page, TimedTable.LEDGER_ENTRIES, span, LedgerEntry::sequence);
                });
    }

    /**
     * Returns a page of an export that has an account's next ledger entries of a kind.
     *
     * @param asset null for all.
     * @param needsOthers whether each account's entries must be consecutive within the page, for running totals.
     * @param span is read oldest first, and has no last id.
     */
    public CompletableFuture<Excerpt<LedgerEntry>> entriesOfKind(
            final long account,
            final boolean withSubAccounts,
            final String asset,
            final LedgerEntry.Kind kind,
            final boolean needsOthers,
            final Span span) {
        return requireAsset(account, asset, 0)
                .thenCompose(known -> queryAccounts(
                        account,
                        withSubAccounts,
                        0,
                        ExchangeHistory::lastChange,
                        accounts ->
                                connection -> ExportRows.entries(connection, accounts, asset, kind, needsOthers, span)))
                .thenApply(Result::value);
    }

    /** Returns a page of an export that has the next fills on a side. The span is as for {@link #entriesOfKind}. */
    public CompletableFuture<Excerpt<Fill>> fillsOnSide(final FillFilter filter, final Side side) {
        return queryAccounts(
                        filter.account(),
                        filter.withSubAccounts(),
                        0,
                        ExchangeHistory::lastFill,
                        accounts -> connection -> ExportRows.fills(connection, accounts, filter, side))
                .thenApply(Result::value);
    }

    private CompletableFuture<?> requireAsset(final long account, final String asset, final long minSequence) {
        return readModel.query(
                account, minSequence, wait, view -> asset == null ? null : ReadModel.requireAsset(view, asset));
    }

    /** Returns the total of its account and asset after each entry of a page from {@link #ledger}. */
    public CompletableFuture<Map<LedgerEntry, Long>> runningBalances(
            final long account, final boolean withSubAccounts, final Page<LedgerEntry> page) {
        return reach(account, withSubAccounts, 0, ExchangeHistory::lastChange)
                .thenCompose(reached -> statements.running(reached.accounts(), page));
    }

    /** Returns an account's totals before a time. Fails with HISTORY_ARCHIVED if they cannot be exact. */
    public CompletableFuture<Totals> totalsBefore(
            final long account, final boolean withSubAccounts, final long timeNs) {
        return reach(account, withSubAccounts, 0, ExchangeHistory::lastChange)
                .thenCompose(reached -> statements.totalsBefore(reached.accounts(), timeNs, reached.lastSequence()));
    }

    /** Returns an account's totals before an entry's event. Fails with HISTORY_ARCHIVED if they cannot be exact. */
    public CompletableFuture<Totals> totalsBefore(
            final long account, final boolean withSubAccounts, final LedgerEntry entry) {
        return reach(account, withSubAccounts, 0, ExchangeHistory::lastChange)
                .thenCompose(reached -> statements.totalsBefore(reached.accounts(), entry));
    }

    /**
     * Returns an account's totals at both ends of a period, on one page. Fails like {@link #totalsBefore}.
     *
     * @param asset null for all.
     */
    public CompletableFuture<Page<StatementLine>> statement(
            final long account,
            final boolean withSubAccounts,
            final String asset,
            final long fromNs,
            final long beforeNs,
            final long minSequence) {
        return requireAsset(account, asset, minSequence)
                .thenCompose(known -> reach(account, withSubAccounts, minSequence, ExchangeHistory::lastChange))
                .thenCompose(reached -> statements
                        .period(reached.accounts(), fromNs, beforeNs, reached.lastSequence())
                        .thenApply(period -> {
                            final List<StatementLine> lines = period.lines().stream()
                                    .filter(line ->
                                            asset == null || line.asset().equals(asset))
                                    .toList();
                            // The ledger may be ahead of this gateway's view.
                            final long sequence = Math.max(reached.viewSequence(), period.sequence());
                            return new Page<>(lines, false, readModel.warning(), sequence);
                        }));
    }

    /** Returns the operator's instructions for deposits of an asset, or null if there are none. */
    public CompletableFuture<String> depositInstructions(final long account, final String asset) {
        return history == null
                ? CompletableFuture.completedFuture(null)
                : history.query(
                        account, new History.Need(0, wait), connection -> DepositInstructions.of(connection, asset));
    }

    /** Returns the transfers between the accounts of a master's firm. */
    public CompletableFuture<Page<TransferRow>> transfers(final long master, final Span span, final long minSequence) {
        return queryAccounts(
                        master,
                        false,
                        minSequence,
                        AccountView::fundsSequence,
                        accounts -> connection -> TransferRow.read(connection, master, span))
                .thenApply(result -> Page.of(result.value(), span.limit(), readModel.warning(), result.sequence()));
    }

    @Override
    public CompletableFuture<Page<OrderRecord>> orders(final OrderFilter filter, final long minSequence) {
        return orders.orders(filter, minSequence).thenCompose(found -> orders.withEvictedFills(found.orders())
                .thenApply(rows -> Page.of(rows, filter.limit(), found.warning(), found.sequence()))
                .thenApply(
                        page -> found.archived().mark(page, TimedTable.ORDERS, filter.span(), OrderRecord::orderId)));
    }

    /** Returns an account's deposits, oldest first. The span bounds {@link FundRow#cursor} and the credit time. */
    public CompletableFuture<Page<FundRow>> deposits(
            final long account, final boolean withSubAccounts, final Span span) {
        return funds(account, withSubAccounts, span, AccountTable.DEPOSITS);
    }

    /** Returns an account's withdrawals, oldest first. The span bounds {@link FundRow#cursor} and the request time. */
    public CompletableFuture<Page<FundRow>> withdrawals(final long account, final Span span) {
        return funds(account, false, span, AccountTable.WITHDRAWALS);
    }

    /** Returns the sum of an account's withdrawals of an asset since a time, without fees and failed withdrawals. */
    public CompletableFuture<Long> withdrawnSince(final long account, final int assetId, final long fromNs) {
        return queryAccounts(
                        account,
                        false,
                        0,
                        AccountView::fundsSequence,
                        accounts -> connection -> WithdrawnAmount.since(connection, account, assetId, fromNs))
                .thenApply(Result::value);
    }

    private CompletableFuture<Page<FundRow>> funds(
            final long account, final boolean withSubAccounts, final Span span, final AccountTable table) {
        return queryAccounts(
                        account,
                        withSubAccounts,
                        0,
                        AccountView::fundsSequence,
                        accounts -> connection -> FundRows.read(connection, table, accounts, span))
                .thenApply(result -> Page.of(result.value(), span.limit(), readModel.warning(), result.sequence()));
    }

    /** A query result and the sequence that it reflects. */
    private record Result<T>(T value, long sequence) {}

    /** The trades received from the feed, and the sequence that the ledger must reach to cover all earlier ones. */
    private record FeedTrades(List<FeedMessage.Trade> trades, History.Need need) {}

    private CompletableFuture<FeedTrades> fromFeed(final InstrumentInfo instrument) {
        if (history == null) {
            return OrderFinder.noHistory();
        }
        return CompletableFuture.supplyAsync(() -> hub.recentTrades(instrument), hubLoop)
                .thenCompose(recent -> completeFrom(recent)
                        .thenApply(sequence -> new FeedTrades(recent.trades(), new History.Need(sequence, wait))));
    }

    /**
     * Returns the sequence that the ledger must reach so that its trades and the recent ones leave no gap. If the feed
     * cannot provide that sequence, the view's current one is used. The view is queried directly because its published
     * status is slightly stale, and may date from before it caught up.
     */
    private CompletableFuture<Long> completeFrom(final RecentTrades recent) {
        return recent.completeFrom() == RecentTrades.UNKNOWN
                ? readModel.query(0, 0, wait, ExchangeView::sequence)
                : CompletableFuture.completedFuture(recent.completeFrom());
    }

    /** Runs a query once the ledger has stored the accounts' last relevant event, as determined from the read model. */
    private <T> CompletableFuture<Result<T>> queryAccounts(
            final long account,
            final boolean withSubAccounts,
            final long minSequence,
            final ToLongFunction<AccountView> lastEvent,
            final Function<List<Long>, History.SqlQuery<T>> query) {
        return reach(account, withSubAccounts, minSequence, lastEvent).thenCompose(reached -> history.query(
                        account, new History.Need(reached.lastSequence(), wait), query.apply(reached.accounts()))
                .thenApply(value -> new Result<>(value, reached.viewSequence())));
    }

    /** The accounts of a query with the master first, their last relevant event, and the read model's sequence. */
    private record Reached(List<Long> accounts, long lastSequence, long viewSequence) {}

    private CompletableFuture<Reached> reach(
            final long account,
            final boolean withSubAccounts,
            final long minSequence,
            final ToLongFunction<AccountView> lastEvent) {
        if (history == null) {
            return OrderFinder.noHistory();
        }
        return readModel.query(account, minSequence, wait, view -> {
            final AccountView owner = ReadModel.requireAccount(view, account);
            final List<AccountView> owners =
                    withSubAccounts ? owner.withSubAccounts().toList() : List.of(owner);
            return new Reached(
                    owners.stream().map(AccountView::account).toList(),
                    owners.stream().mapToLong(lastEvent).reduce(0, Math::max),
                    view.sequence());
        });
    }

    /**
     * Returns an upper bound on the sequence of the last fill. The funds sequence covers fills that predate the state
     * image.
     */
    public static long lastFill(final AccountView owner) {
        return Math.max(owner.fundsSequence(), owner.fillSequence());
    }

    private static long lastChange(final AccountView owner) {
        return owner.balances().stream().mapToLong(BalanceView::sequence).reduce(owner.fundsSequence(), Math::max);
    }
}
