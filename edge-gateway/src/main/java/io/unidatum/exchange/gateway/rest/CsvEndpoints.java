package io.unidatum.exchange.gateway.rest;

import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.core.Core;
import io.unidatum.exchange.gateway.funds.KnownNetworks;
import io.unidatum.exchange.gateway.history.FillFilter;
import io.unidatum.exchange.gateway.history.FundRow;
import io.unidatum.exchange.gateway.history.LedgerEntry;
import io.unidatum.exchange.gateway.history.Page;
import io.unidatum.exchange.gateway.history.TradingHistory;
import io.unidatum.exchange.gateway.view.AssetNetworks;
import io.unidatum.exchange.gateway.view.Fill;
import io.unidatum.exchange.gateway.view.OrderRecord;
import io.unidatum.exchange.gateway.view.Span;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/** An account's history as files for accountants. Thread safe. */
record CsvEndpoints(Core core, KnownNetworks networks) {
    /** What each of them takes. */
    static final String[] PARAMETERS = {"from", "to", "zone"};

    CompletableFuture<Reply> statement(final ApiRequest request) {
        final long account = request.reader().account();
        final boolean isOfFirm = request.flag("firm");
        return download(
                request,
                "statement.csv",
                "time,utc_time,kind,asset,amount,symbol,reference,reason,sequence" + (isOfFirm ? ",account" : ""),
                span -> core.ledger().ledger(account, isOfFirm, null, span, 0),
                LedgerEntry::sequence,
                (csv, entry) -> {
                    csv.time(entry.timeNs())
                            .text(entry.kind().text())
                            .text(entry.asset())
                            .amount(entry.amount())
                            .text(entry.cause().symbol())
                            .text(entry.cause().id())
                            .text(entry.cause().reason())
                            .id(entry.sequence());
                    if (isOfFirm) {
                        csv.id(entry.account());
                    }
                });
    }

    CompletableFuture<Reply> fills(final ApiRequest request) {
        final long account = request.reader().account();
        return download(
                request,
                "fills.csv",
                "time,utc_time,symbol,side,price,quantity,quote_quantity,fee,fee_asset,role,trade_id,order_id",
                span -> core.history().fills(new FillFilter(account, 0, 0, span), 0),
                Fill::tradeId,
                (csv, fill) -> csv.time(fill.timeNs())
                        .text(core.instruments().find(fill.instrumentId()).symbol())
                        .text(OrderRecord.name(fill.side()))
                        .amount(fill.price())
                        .amount(fill.quantity())
                        .amount(fill.notional())
                        .amount(fill.fee())
                        .text(core.instruments().find(fill.instrumentId()).quote())
                        .text(fill.role())
                        .id(fill.tradeId())
                        .id(fill.orderId()));
    }

    CompletableFuture<Reply> deposits(final ApiRequest request) {
        final long account = request.reader().account();
        return download(
                request,
                "deposits.csv",
                "time,utc_time,asset,amount,deposit_id",
                span -> core.ledger().deposits(account, span),
                FundRow::cursor,
                (csv, row) -> csv.time(row.timeNs())
                        .text(row.asset())
                        .amount(row.amount())
                        .text(row.id()));
    }

    CompletableFuture<Reply> withdrawals(final ApiRequest request) {
        final long account = request.reader().account();
        return networks.get()
                .thenCompose(known -> download(
                        request,
                        "withdrawals.csv",
                        "requested,utc_requested,asset,amount,fee,status,address,transaction_id,reason,withdrawal_id,"
                                + "ended,utc_ended,network",
                        span -> core.ledger().withdrawals(account, span),
                        FundRow::cursor,
                        (csv, row) -> withdrawal(csv, row, known.target(row.asset(), row.address()))));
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
            final String columns,
            final Function<Span, CompletableFuture<Page<T>>> read,
            final ToLongFunction<T> id,
            final BiConsumer<CsvText, T> write) {
        final ZoneId zone = zone(request.query("zone"));
        final Span span = Span.newest(TradingHistory.MAX_ROWS)
                .during(time(request, "from", 0, zone), time(request, "to", Long.MAX_VALUE, zone));
        final CsvText csv = new CsvText(zone).header(columns.split(","));
        return CompletableFuture.completedFuture(Reply.download(
                new Download(fileName, from -> read.apply(span.startingAt(from)).thenApply(page -> {
                    page.rows().forEach(row -> {
                        write.accept(csv, row);
                        csv.end();
                    });
                    final Long last = page.lastId(id::applyAsLong);
                    return new Download.Part(csv.take(), last == null ? null : last + 1);
                }))));
    }

    private static ZoneId zone(final String name) {
        try {
            return name == null ? ZoneOffset.UTC : ZoneId.of(name);
        } catch (final DateTimeException ex) {
            throw ApiError.badRequest("INVALID_PARAMETER", "zone must be a time zone such as Europe/Berlin or UTC");
        }
    }

    /** A day begins when the zone's clocks say so. */
    private static long time(final ApiRequest request, final String name, final long absent, final ZoneId zone) {
        final long timeNs = request.time(name, absent);
        final String text = request.query(name);
        return text != null && text.matches("[0-9]{4}-[0-9]{2}-[0-9]{2}")
                ? TimeUnit.SECONDS.toNanos(
                        LocalDate.parse(text).atStartOfDay(zone).toEpochSecond())
                : timeNs;
    }
}
