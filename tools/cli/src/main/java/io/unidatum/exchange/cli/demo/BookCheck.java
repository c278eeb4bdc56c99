package io.unidatum.exchange.cli.demo;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.cli.rest.MarketStream;
import io.unidatum.exchange.driver.RestRequest;
import io.unidatum.exchange.driver.VertxRestDriver;
import io.unidatum.exchange.driver.stream.FollowedBook;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Tracks the books and trades published over WebSocket, and compares the books with REST's. Thread safe. */
final class BookCheck {
    /** The number of levels compared per side. */
    static final int DEPTH = 1_000;

    private static final String NAME = "the WebSocket's book equals REST's, for every symbol";
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(30);

    private final Map<String, FollowedBook> books = new HashMap<>();
    private final Set<String> trades = new HashSet<>();

    synchronized void onMessage(final JsonNode message) {
        final String symbol = message.path("symbol").asText();
        switch (message.path("type").asText()) {
            case "orderbook" ->
                books.computeIfAbsent(symbol, key -> new FollowedBook()).apply(message);
            case "trades" -> {
                if (!message.path("snapshot").asBoolean(false)) {
                    message.path("trades")
                            .forEach(trade -> trades.add(trade.path("trade_id").asText()));
                }
            }
            default -> {
                // Ignore confirmations, tickers and heartbeats.
            }
        }
    }

    /** Returns the number of distinct trades received over WebSocket. */
    synchronized int trades() {
        return trades.size();
    }

    /** Compares each symbol's WebSocket and REST books once both are at the same sequence. */
    CheckResult run(final VertxRestDriver rest, final MarketStream stream, final List<String> symbols) {
        final List<String> problems = new ArrayList<>();
        int levels = 0;
        for (final String symbol : symbols) {
            final long deadlineNs = System.nanoTime() + TIMEOUT_NS;
            String problem = "no book arrived";
            while (!problem.isEmpty() && System.nanoTime() - deadlineNs < 0) {
                final JsonNode response =
                        rest.get("/api/v1/market/" + RestRequest.pathOf(symbol) + "/orderbook?depth=" + DEPTH, 0);
                problem = stream.problem().isEmpty() ? difference(symbol, response) : stream.problem();
                if (problem.isEmpty()) {
                    levels +=
                            response.path("bids").size() + response.path("asks").size();
                } else {
                    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
                }
            }
            if (!problem.isEmpty()) {
                problems.add(symbol + ": " + problem);
            }
        }
        return problems.isEmpty()
                ? CheckResult.passed(NAME, symbols.size() + " books, " + levels + " levels")
                : CheckResult.failed(NAME, String.join("; ", problems));
    }

    private synchronized String difference(final String symbol, final JsonNode response) {
        final FollowedBook book = books.get(symbol);
        if (book == null) {
            return "the WebSocket sent no book";
        }
        final FollowedBook rest = new FollowedBook();
        rest.apply(response);
        if (book.sequence() != rest.sequence()) {
            return "the WebSocket is at sequence " + book.sequence() + ", REST at " + rest.sequence();
        }
        return book.bids().equals(rest.bids()) && book.asks().equals(rest.asks())
                ? ""
                : "the books differ at sequence " + book.sequence();
    }
}
