package io.unidatum.exchange.drills.judge;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.runtime.verdict.Verdict;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Records each gateway's one-minute candle one second after the minute ends. */
public final class CandleWitness implements AutoCloseable {
    private static final long MINUTE_MS = TimeUnit.MINUTES.toMillis(1);
    private static final long AFTER_MS = 1_000;

    private final RunningExchange exchange;
    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
    private final List<Seen> seen = new ArrayList<>();

    private record Seen(int gateway, long minute, MinuteCandle candle) {}

    /** Starts sampling with the current minute. */
    public CandleWitness(final RunningExchange exchange) {
        this.exchange = exchange;
        final long nowMs = System.currentTimeMillis();
        clock.scheduleAtFixedRate(
                this::poll, MINUTE_MS - nowMs % MINUTE_MS + AFTER_MS, MINUTE_MS, TimeUnit.MILLISECONDS);
    }

    /** Compares the recorded candles with the journal. */
    public synchronized void judge(final TradeRecord record, final Verdict verdict) {
        final List<String> wrong = new ArrayList<>();
        for (final Seen each : seen) {
            final MinuteCandle real = record.candle(each.minute());
            if (real != null && !real.equals(each.candle())) {
                wrong.add("gateway " + each.gateway() + ", " + Instant.ofEpochSecond(each.minute() * 60) + ": "
                        + each.candle() + " instead of " + real);
            }
        }
        verdict.check("a second after a minute each gateway has the candle that the journal makes", wrong);
        verdict.note(seen.size() + " candles were looked at");
    }

    @Override
    public void close() {
        clock.shutdownNow();
    }

    /** Samples every gateway, skipping those that return no candle because they are down or starting. */
    private synchronized void poll() {
        final long minute = System.currentTimeMillis() / MINUTE_MS - 1;
        for (int gateway = 0; gateway < exchange.copies("GATEWAYS"); gateway++) {
            final JsonNode candle = exchange.getJson(
                            exchange.restUrl(gateway) + "/api/v1/candles?symbol=DEC-USD&interval=1m&from="
                                    + minute * MINUTE_MS + "&to=" + (minute + 1) * MINUTE_MS)
                    .path("candles")
                    .path(0);
            if (candle.has("open")) {
                seen.add(new Seen(gateway, minute, MinuteCandle.of(candle)));
            }
        }
    }
}
