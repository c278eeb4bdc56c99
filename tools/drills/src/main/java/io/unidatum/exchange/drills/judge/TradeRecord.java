package io.unidatum.exchange.drills.judge;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.protocol.Decimal8;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** An instrument's trades as read from a node's journal, and the candles derived from them. Not thread safe. */
public final class TradeRecord {
    /** The number of events per dump; a single dump of a million trades would take gigabytes. */
    private static final long EVENTS = 400_000;

    private static final String TRADE = "\"event\":\"Trade\"";
    private static final ObjectMapper MAPPER = new ObjectMapper();

    private final long instrumentId;
    private final List<String> trades = new ArrayList<>();
    private final Map<Long, MinuteCandle> candles = new TreeMap<>();
    private long last;

    private TradeRecord(final long instrumentId) {
        this.instrumentId = instrumentId;
    }

    /** Reads the journal of member 0 up to sequence {@code until}, which the member must have reached. */
    public static TradeRecord read(final RunningExchange exchange, final long instrumentId, final long until)
            throws IOException {
        final TradeRecord record = new TradeRecord(instrumentId);
        final Path file = Files.createTempFile("trades", ".jsonl");
        try {
            for (long after = 0; after < until; after += EVENTS) {
                exchange.run(
                        0,
                        "journal",
                        "dump",
                        "--member",
                        "0",
                        "--after",
                        Long.toString(after),
                        "--until",
                        Long.toString(Math.min(until, after + EVENTS)),
                        "--output",
                        file.toString());
                record.add(file);
            }
        } finally {
            Files.deleteIfExists(file);
        }
        return record;
    }

    /** Returns all trades in journal order, each as id, price and quantity. */
    public List<String> trades() {
        return trades;
    }

    /** The candle of a minute; null if there was no trade in it. */
    public MinuteCandle candle(final long minute) {
        return candles.get(minute);
    }

    private void add(final Path file) throws IOException {
        try (BufferedReader in = Files.newBufferedReader(file)) {
            for (String text = in.readLine(); text != null; text = in.readLine()) {
                if (text.contains(TRADE)) {
                    final JsonNode line = MAPPER.readTree(text);
                    final JsonNode fields = line.path("fields");
                    final long sequence = line.path("sequence").asLong();
                    // Dumps contain whole frames, so consecutive dumps may overlap.
                    if (sequence > last && fields.path("instrumentId").asLong() == instrumentId) {
                        last = sequence;
                        add(line.path("time").asLong(), fields);
                    }
                }
            }
        }
    }

    private void add(final long timeNs, final JsonNode fields) {
        final long price = fields.path("price").asLong();
        final long quantity = fields.path("quantity").asLong();
        trades.add(fields.path("tradeId").asText() + " " + Decimal8.format(price) + " " + Decimal8.format(quantity));
        candles.merge(
                TimeUnit.NANOSECONDS.toMinutes(timeNs),
                new MinuteCandle(price, price, price, price, quantity, 1),
                MinuteCandle::then);
    }
}
