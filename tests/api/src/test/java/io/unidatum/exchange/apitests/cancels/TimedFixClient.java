package io.unidatum.exchange.apitests.cancels;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.apitests.fixtures.RawFixClient;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.concurrent.atomic.AtomicInteger;

/** A FIX session that logs on with a correct clock. */
final class TimedFixClient implements TimedClient {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd-HH:mm:ss.SSS").withZone(ZoneOffset.UTC);
    private static final AtomicInteger SESSIONS = new AtomicInteger();

    private final String session = "TIMED" + SESSIONS.incrementAndGet();
    private final Market market;
    private final RawFixClient client;

    TimedFixClient(final int port, final Market market, final long account) {
        this.market = market;
        client = new RawFixClient(port, session);
        assertThat(client.logOn(account, "141=Y|")).contains("|35=A|");
    }

    @Override
    public void place(final Cancel target, final long timeMs, final long windowMs) {
        send("D", timeMs, "11=" + market.orderName() + "|55=" + market.compactSymbol() + "|54=1|40=2|38=1|44=5|");
        assertThat(client.read("8")).contains("|150=0|");
    }

    @Override
    public Answer cancel(final Cancel cancel, final long timeMs, final long windowMs) {
        final String id = "11=" + session + "|";
        final boolean isMass = cancel == Cancel.MASS;
        send(isMass ? "q" : "F", timeMs, id + (isMass ? "530=7|" : "41=" + market.orderName() + "|"));
        String text = client.read();
        while (!text.contains("|" + id)) {
            text = client.read();
        }
        return new Answer(text.contains(isMass ? "|531=0|" : "|35=9|") && text.contains("=-1021|"), text);
    }

    private void send(final String type, final long timeMs, final String body) {
        client.send("35=%s|34=%d|49=%s|52=%s|56=SPOT|%s"
                .formatted(type, client.next(), session, TIME.format(Instant.ofEpochMilli(timeMs)), body));
        client.next(client.next() + 1);
    }

    @Override
    public void close() {
        client.close();
    }
}
