package io.unidatum.exchange.gateway.protocol.rest;

import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.core.Core;
import io.unidatum.exchange.gateway.core.history.Excerpt;
import io.unidatum.exchange.gateway.core.history.FillFilter;
import io.unidatum.exchange.gateway.core.history.FundRow;
import io.unidatum.exchange.gateway.core.history.LedgerEntry;
import io.unidatum.exchange.gateway.core.history.Page;
import io.unidatum.exchange.gateway.core.history.TradingHistory;
import io.unidatum.exchange.gateway.core.orders.AccountRequests;
import io.unidatum.exchange.gateway.core.orders.WithdrawalParser;
import io.unidatum.exchange.gateway.core.view.AssetNetworks;
import io.unidatum.exchange.gateway.core.view.Fill;
import io.unidatum.exchange.gateway.core.view.OrderRecord;
import io.unidatum.exchange.gateway.core.view.Span;
import io.unidatum.exchange.gateway.protocol.ledger.KnownNetworks;
import io.unidatum.exchange.sbe.common.Side;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** REST endpoints that export an account's history as CSV. Thread safe. */
record CsvEndpoints(Core core, KnownNetworks networks) {
    private static final String REFERENCES = "payment_reference,label";

    /** Returns the query parameters common to all exports, plus the given ones. */
    static String[] parametersAnd(final String... others) {
        return Stream.concat(Stream.of(Period.and("firm")), Stream.of(others)).toArray(String[]::new);
    }

    /** The data source of an export: a page reader, a filter, and an accessor for each row's account. */
    private record Rows<T>(
            Function<Span, CompletableFuture<Excerpt<T>>> read, Predicate<T> isWanted, ToLongFunction<T> account) {}

    /**
     * Some columns of an export, and the code that fills them in. A firm's export has the account's column between its
     * two groups, where programs expect it.
     */
    private record Columns<T>(String names, BiConsumer<CsvText, T> write) {}

    CompletableFuture<Reply> statement(final ApiRequest request) {
        final long account = request.reader().account();
        final boolean includesFirm = request.flag("firm");
        final String asset = request.query("asset") == null ? null : WithdrawalParser.assetName(request.query("asset"));
        final LedgerEntry.Kind kind = request.query("kind") == null ? null : kind(request.query("kind"));
        final RunningTotals totals =
                request.flag("balances") ? new RunningTotals(core.ledger(), account, includesFirm) : null;
        final Function<Span, CompletableFuture<Excerpt<LedgerEntry>>> read = span -> kind == null
                ? core.ledger()
                        .ledger(account, includesFirm, asset, span, 0)
                        .thenApply(page -> Excerpt.of(page, LedgerEntry::sequence))
                : core.ledger().entriesOfKind(account, includesFirm, asset, kind, totals != null, span);
        return download(
                request,
                "statement.csv",
                new Rows<>(
                        totals == null ? read : span -> read.apply(span).thenCompose(page -> totals.book(span, page)),
                        entry -> kind == null || entry.kind() == kind,
                        LedgerEntry::account),
                new Columns<>(
                        "time,utc_time,kind,asset,amount,symbol,reference,reason,sequence",
                        (csv, entry) -> csv.time(entry.timeNs())
                                .text(entry.kind().text())
                                .text(entry.asset())
                                .amount(entry.amount())
                                .text(entry.cause().symbol())
                                .text(entry.cause().id())
                                .text(reason(entry, includesFirm))
                                .id(entry.sequence())),
                new Columns<>(totals == null ? REFERENCES : REFERENCES + ",balance", (csv, entry) -> {
                    csv.text(entry.cause().reference()).text(entry.cause().label());
                    if (totals != null) {
                        csv.amount(totals.after(entry));
                    }
                }));
    }

    private static LedgerEntry.Kind kind(final String text) {
        return Stream.of(LedgerEntry.Kind.values())
                .filter(kind -> kind.text().equals(text))
                .findFirst()
                .orElseThrow(() -> ApiError.badRequest(
                        "INVALID_PARAMETER", "kind must be trade, fee, deposit, adjustment, withdrawal or transfer"));
    }

    /** Names the other account of a transfer, unless that account has its own row in the file. */
    private static String reason(final LedgerEntry entry, final boolean includesFirm) {
        if (includesFirm || entry.counterAccount() == 0) {
            return null;
        }
        return (entry.amount() < 0 ? "to account " : "from account ") + entry.counterAccount();
    }

    CompletableFuture<Reply> fills(final ApiRequest request) {
        final long account = request.reader().account();
        final boolean includesFirm = request.flag("firm");
        final int instrumentId = core.instruments().idOrAll(request.query("symbol"));
        final Side side = request.query("side") == null ? null : AccountRequests.side(request.query("side"));
        return download(
                request,
                "fills.csv",
                new Rows<>(
                        span -> fills(new FillFilter(account, includesFirm, instrumentId, 0, span), side),
                        fill -> side == null || fill.side() == side,
                        Fill::account),
                new Columns<>(
                        "time,utc_time,symbol,side,price,quantity,quote_quantity,fee,fee_asset,role,trade_id,order_id",
                        (csv, fill) -> csv.time(fill.timeNs())
                                .text(core.instruments()
                                        .find(fill.instrumentId())
                                        .symbol())
                                .text(OrderRecord.name(fill.side()))
                                .amount(fill.price())
                                .amount(fill.quantity())
                                .amount(fill.notional())
                                .amount(fill.fee())
                                .text(core.instruments()
                                        .find(fill.instrumentId())
                                        .quote())
                                .text(fill.role())
                                .id(fill.tradeId())
                                .id(fill.orderId())),
                new Columns<>("", (csv, fill) -> {}));
    }

    private CompletableFuture<Excerpt<Fill>> fills(final FillFilter filter, final Side side) {
        return side == null
                ? core.history().fills(filter, 0).thenApply(page -> Excerpt.of(page, Fill::tradeId))
                : core.ledger().fillsOnSide(filter, side);
    }

    CompletableFuture<Reply> deposits(final ApiRequest request) {
        final long account = request.reader().account();
        final boolean includesFirm = request.flag("firm");
        return download(
                request,
                "deposits.csv",
                fundRows(span -> core.ledger().deposits(account, includesFirm, span)),
                new Columns<>("time,utc_time,asset,amount,deposit_id", (csv, row) -> csv.time(row.timeNs())
                        .text(row.asset())
                        .amount(row.amount())
                        .text(row.id())),
                new Columns<>(
                        REFERENCES, (csv, row) -> csv.text(row.reference()).text(row.label())));
    }

    /**
     * Exports the caller's withdrawals. Sub-accounts cannot withdraw, so a master account's export covers its whole
     * firm.
     */
    CompletableFuture<Reply> withdrawals(final ApiRequest request) {
        final long account = request.reader().account();
        return networks.get()
                .thenCompose(known -> download(
                        request,
                        "withdrawals.csv",
                        fundRows(span -> core.ledger().withdrawals(account, span)),
                        new Columns<>(
                                "requested,utc_requested,asset,amount,fee,status,address,transaction_id,reason,"
                                        + "withdrawal_id,ended,utc_ended,network",
                                (csv, row) -> withdrawal(csv, row, known.target(row.asset(), row.address()))),
                        new Columns<>("payment_reference,beneficiary", (csv, row) -> csv.text(row.reference())
                                .text(row.beneficiary()))));
    }

    private static Rows<FundRow> fundRows(final Function<Span, CompletableFuture<Page<FundRow>>> read) {
        return new Rows<>(
                span -> read.apply(span).thenApply(page -> Excerpt.of(page, FundRow::cursor)),
                row -> true,
                FundRow::account);
    }

    private static void withdrawal(final CsvText csv, final FundRow row, final AssetNetworks.Target target) {
        csv.time(row.timeNs())
                .text(row.asset())
                .amount(row.amount())
                .amount(row.fee())
                .text(row.status())
                .text(target.address())
                .text(target.transaction(row.transactionId()))
                .text(row.reason())
                .text(row.id())
                .time(row.endedNs())
                .text(target.network());
    }

    private static <T> CompletableFuture<Reply> download(
            final ApiRequest request,
            final String fileName,
            final Rows<T> rows,
            final Columns<T> first,
            final Columns<T> last) {
        final Period period = Period.of(request);
        final Span span = Span.newest(TradingHistory.MAX_ROWS).during(period.fromNs(), period.beforeNs());
        final boolean includesFirm = request.flag("firm");
        final String names = first.names() + (includesFirm ? ",account," : ",") + last.names();
        final CsvText csv = new CsvText(period.zone()).header(names.split(","));
        return CompletableFuture.completedFuture(Reply.download(new Download(
                fileName, from -> rows.read().apply(span.startingAt(from)).thenApply(excerpt -> {
                    final Page<T> page = excerpt.page();
                    if (page.archived() != null) {
                        // A file without the archived rows would look complete, so fail before the first line is sent.
                        throw page.archived().error();
                    }
                    page.rows().stream().filter(rows.isWanted()).forEach(row -> {
                        first.write().accept(csv, row);
                        if (includesFirm) {
                            csv.id(rows.account().applyAsLong(row));
                        }
                        last.write().accept(csv, row);
                        csv.end();
                    });
                    return new Download.Part(csv.take(), excerpt.next());
                }))));
    }
}
