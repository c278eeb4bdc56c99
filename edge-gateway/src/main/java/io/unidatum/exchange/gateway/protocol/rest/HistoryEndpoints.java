package io.unidatum.exchange.gateway.protocol.rest;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.api.Amounts;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.api.LazyJson;
import io.unidatum.exchange.gateway.core.Core;
import io.unidatum.exchange.gateway.core.history.CandleInterval;
import io.unidatum.exchange.gateway.core.history.FillFilter;
import io.unidatum.exchange.gateway.core.history.LedgerEntry;
import io.unidatum.exchange.gateway.core.history.TradingHistory;
import io.unidatum.exchange.gateway.core.orders.WithdrawalParser;
import io.unidatum.exchange.gateway.core.view.Fill;
import io.unidatum.exchange.gateway.core.view.InstrumentInfo;
import io.unidatum.exchange.gateway.core.view.Span;
import io.unidatum.exchange.gateway.protocol.ledger.KnownNetworks;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** REST endpoints for historical data. Thread safe. */
record HistoryEndpoints(Core core, KnownNetworks networks) {
    private static final int DEFAULT_CANDLES = 500;
    private static final int DEFAULT_ROWS = 100;

    CompletableFuture<Reply> candles(final ApiRequest request) {
        final InstrumentInfo instrument = core.instruments().require(request.symbol());
        final String given = request.query("interval");
        final CandleInterval interval = given == null ? CandleInterval.MINUTE : CandleInterval.require(given);
        final Period period = Period.of(request);
        final long fromNs = request.query("from") == null ? TradingHistory.LATEST : period.fromNs();
        final int limit = (int) request.number("limit", DEFAULT_CANDLES, 1, TradingHistory.MAX_ROWS);
        return core.history()
                .candles(instrument, interval, fromNs, period.beforeNs(), limit)
                .thenApply(candles -> {
                    final ObjectNode json =
                            Json.object().put("symbol", instrument.symbol()).put("interval", interval.text());
                    final long nowNs = TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis());
                    json.set("candles", LazyJson.array(candles, candle -> candle.toJson(candle.endNs() <= nowNs)));
                    return Reply.ok(json);
                });
    }

    CompletableFuture<Reply> averagePrice(final ApiRequest request) {
        final InstrumentInfo instrument = request.marketInPath(core.instruments());
        return core.history()
                .averagePrice(instrument)
                .thenApply(price -> Reply.ok(Json.object()
                        .put("symbol", instrument.symbol())
                        .put("minutes", TradingHistory.AVERAGED_MINUTES)
                        .put("price", price == 0 ? null : Amounts.text(price))));
    }

    CompletableFuture<Reply> fills(final ApiRequest request) {
        final long account = request.reader().account();
        final String symbol = request.query("symbol");
        final Span span = SpanParameters.of(request, DEFAULT_ROWS, TradingHistory.MAX_ROWS);
        final FillFilter filter = new FillFilter(
                account,
                request.flag("firm"),
                core.instruments().idOrAll(symbol),
                request.number("order_id", 0, 1, Long.MAX_VALUE),
                span);
        return core.history()
                .fills(filter, request.minSequence())
                .thenApply(page -> SpanParameters.reply(
                        Json.ofAccount(account),
                        "fills",
                        span,
                        page,
                        Fill::tradeId,
                        fill -> fill(fill, filter.withSubAccounts())));
    }

    private ObjectNode fill(final Fill fill, final boolean includesFirm) {
        final ObjectNode json = fill.toJson(
                        core.instruments().find(fill.instrumentId()).symbol())
                .put("quote_quantity", Amounts.text(fill.notional()));
        return includesFirm ? json.put("account", Long.toUnsignedString(fill.account())) : json;
    }

    CompletableFuture<Reply> ledger(final ApiRequest request) {
        final long account = request.reader().account();
        final String asset = request.query("asset");
        final Span span = SpanParameters.of(request, DEFAULT_ROWS, TradingHistory.MAX_ROWS);
        final boolean includesFirm = request.flag("firm");
        final boolean withBalances = request.flag("balances");
        return core.ledger()
                .ledger(
                        account,
                        includesFirm,
                        asset == null ? null : WithdrawalParser.assetName(asset),
                        span,
                        request.minSequence())
                .thenCompose(page -> (withBalances
                                ? core.ledger().runningBalances(account, includesFirm, page)
                                : CompletableFuture.completedFuture(Map.<LedgerEntry, Long>of()))
                        .thenApply(balances -> SpanParameters.reply(
                                Json.ofAccount(account),
                                "entries",
                                span,
                                page,
                                LedgerEntry::sequence,
                                entry -> entry(entry, includesFirm, balances.get(entry)))));
    }

    private ObjectNode entry(final LedgerEntry entry, final boolean includesFirm, final Long balance) {
        final ObjectNode json = entry.toJson(networks.now());
        if (includesFirm) {
            json.put("account", Long.toUnsignedString(entry.account()));
        }
        return balance == null ? json : json.put("balance", Amounts.text(balance));
    }
}
