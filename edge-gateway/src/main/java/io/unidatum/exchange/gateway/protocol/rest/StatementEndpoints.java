package io.unidatum.exchange.gateway.protocol.rest;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.api.Amounts;
import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.api.LazyJson;
import io.unidatum.exchange.gateway.api.Times;
import io.unidatum.exchange.gateway.core.Core;
import io.unidatum.exchange.gateway.core.history.Page;
import io.unidatum.exchange.gateway.core.history.StatementLine;
import io.unidatum.exchange.gateway.core.orders.WithdrawalParser;
import java.util.concurrent.CompletableFuture;

/** REST endpoints for an account's balances at the start and at the end of a period. Thread safe. */
record StatementEndpoints(Core core) {
    CompletableFuture<Reply> json(final ApiRequest request) {
        final long account = request.reader().account();
        final boolean includesFirm = request.flag("firm");
        final Period period = period(request);
        return read(request, period).thenApply(page -> {
            final ObjectNode json = Json.ofAccount(account)
                    .put("from", period.fromNs() == 0 ? null : Times.text(period.fromNs()))
                    .put("to", period.beforeNs() == Long.MAX_VALUE ? null : Times.text(period.beforeNs()));
            json.set("balances", LazyJson.array(page.rows(), line -> toJson(line, includesFirm)));
            if (page.warning() != null) {
                json.put("warning", page.warning());
            }
            return Reply.ok(json.put("sequence", page.sequence()));
        });
    }

    private static ObjectNode toJson(final StatementLine line, final boolean includesFirm) {
        final ObjectNode json = Json.object()
                .put("asset", line.asset())
                .put("opening", Amounts.text(line.opening()))
                .put("closing", Amounts.text(line.closing()));
        return includesFirm ? json.put("account", Long.toUnsignedString(line.account())) : json;
    }

    CompletableFuture<Reply> file(final ApiRequest request) {
        final Period period = period(request);
        return read(request, period).thenApply(page -> {
            final CsvText csv = new CsvText(period.zone())
                    .header("asset", "opening", "closing", "from", "utc_from", "to", "utc_to", "account");
            for (final StatementLine line : page.rows()) {
                csv.text(line.asset())
                        .amount(line.opening())
                        .amount(line.closing())
                        .time(period.fromNs())
                        .time(period.beforeNs() == Long.MAX_VALUE ? 0 : period.beforeNs())
                        .id(line.account())
                        .end();
            }
            final Download.Part whole = new Download.Part(csv.take(), null);
            return Reply.download(new Download("balances.csv", from -> CompletableFuture.completedFuture(whole)));
        });
    }

    private static Period period(final ApiRequest request) {
        final Period period = Period.of(request);
        if (period.fromNs() > period.beforeNs()) {
            throw ApiError.badRequest("INVALID_PARAMETER", "the period ends before it begins: check from and its end");
        }
        return period;
    }

    private CompletableFuture<Page<StatementLine>> read(final ApiRequest request, final Period period) {
        final String asset = request.query("asset");
        return core.ledger()
                .statement(
                        request.reader().account(),
                        request.flag("firm"),
                        asset == null ? null : WithdrawalParser.assetName(asset),
                        period.fromNs(),
                        period.beforeNs(),
                        request.minSequence());
    }
}
