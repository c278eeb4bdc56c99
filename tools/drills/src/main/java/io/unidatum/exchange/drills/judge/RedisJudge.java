package io.unidatum.exchange.drills.judge;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.unidatum.exchange.drills.exchange.Await;
import io.unidatum.exchange.drills.exchange.RedisCommands;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.drills.journal.JournalReplay;
import io.unidatum.exchange.drills.journal.ReplayedOrder;
import io.unidatum.exchange.protocol.Decimal8;
import io.unidatum.exchange.runtime.verdict.Verdict;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Compares the quantity and order count of each book level stored in Redis with the journal. */
record RedisJudge(RunningExchange exchange, Duration timeout) {
    private static final ObjectMapper MAPPER = new ObjectMapper();
    /** The number of levels per side that the publisher stores in Redis. */
    private static final int DEPTH = 50;

    void judge(final long sequence, final JournalReplay replay, final Verdict verdict) throws IOException {
        final List<String> wrong = new ArrayList<>(
                Await.problems("Redis has reached sequence " + sequence, timeout, () -> reached() >= sequence));
        final Map<String, Map<Boolean, TreeMap<Long, long[]>>> books = new TreeMap<>();
        for (final ReplayedOrder order : replay.orders().values()) {
            final Map<Boolean, TreeMap<Long, long[]>> book = books.computeIfAbsent(
                    replay.symbol(order.accepted().instrumentId()),
                    key -> Map.of(true, new TreeMap<>(Comparator.reverseOrder()), false, new TreeMap<>()));
            if (order.isOpen()) {
                final long[] level =
                        book.get(order.accepted().isBuy()).computeIfAbsent(order.price(), key -> new long[2]);
                level[0] += order.leaves();
                level[1]++;
            }
        }
        for (final Map.Entry<String, Map<Boolean, TreeMap<Long, long[]>>> book : books.entrySet()) {
            final JsonNode stored = MAPPER.readTree(RedisCommands.execute(exchange, "GET", "md:book:" + book.getKey()));
            compare(book.getKey() + " bids", book.getValue().get(true), stored.path("bids"), wrong);
            compare(book.getKey() + " asks", book.getValue().get(false), stored.path("asks"), wrong);
        }
        verdict.check(
                "the books in Redis are the journal's (" + books.size() + " at sequence " + sequence + ")", wrong);
    }

    private long reached() throws IOException {
        final String text = RedisCommands.execute(exchange, "HGET", "md:status", "sequence");
        return text.isEmpty() ? 0 : Long.parseLong(text);
    }

    private static void compare(
            final String side, final TreeMap<Long, long[]> journal, final JsonNode stored, final List<String> wrong) {
        final int expectedLevels = Math.min(journal.size(), DEPTH);
        if (stored.size() != expectedLevels) {
            wrong.add(side + ": Redis has " + stored.size() + " levels, the journal " + journal.size() + ", of which "
                    + DEPTH + " are kept at most");
            return;
        }
        int i = 0;
        for (final Map.Entry<Long, long[]> level : journal.entrySet()) {
            if (i == stored.size()) {
                return;
            }
            final JsonNode found = stored.path(i++);
            final String expected = Decimal8.format(level.getKey()) + " x " + Decimal8.format(level.getValue()[0])
                    + " in " + level.getValue()[1];
            final String actual = found.path(0).asText() + " x " + found.path(1).asText() + " in "
                    + found.path(2).asText();
            if (!expected.equals(actual)) {
                wrong.add(side + ", level " + i + ": journal " + expected + ", Redis " + actual);
                return;
            }
        }
    }
}
