package io.unidatum.exchange.benchmarks.path;

import io.unidatum.exchange.drills.exchange.ApiKey;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.publicdata.TradesDecoder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Locale;
import java.util.function.Consumer;
import org.agrona.concurrent.UnsafeBuffer;

/** The WebSocket channels of the feed benchmark. Each sends one update for an order of the {@link FeedProbe}. */
enum FeedChannel {
    TRADES("trades", ""),
    BOOK("orderbook", ""),
    LEVEL3("level3", ""),
    COMPLETE("level3_complete", ""),
    SBE("trades", ",\"encoding\":\"sbe\"") {
        @Override
        boolean isUpdate(final String message) {
            return !message.startsWith("{");
        }

        @Override
        Instant timeOf(final String update) {
            final UnsafeBuffer frame = new UnsafeBuffer(update.getBytes(StandardCharsets.ISO_8859_1));
            final TradesDecoder trades =
                    new TradesDecoder().wrapAndApplyHeader(frame, FRAME_HEADER_LENGTH, new MessageHeaderDecoder());
            return Instant.EPOCH.plusNanos(trades.tradeList().next().time());
        }
    },
    FILLS("account", "") {
        @Override
        Subscriber subscribe(
                final Poller poller,
                final int port,
                final String symbol,
                final ApiKey key,
                final Consumer<String> messages)
                throws IOException {
            return new Subscriber(poller, port, key, "{\"type\":\"subscribe\",\"channel\":\"account\"}", messages);
        }

        @Override
        int audience(final int crowd) {
            return Math.min(crowd, MAX_PRIVATE_SUBSCRIBERS);
        }

        @Override
        boolean isUpdate(final String message) {
            return message.contains("\"event\":\"fill\"");
        }
    };

    /** Half of an account's default limit on WebSockets, because those of the last case may still be closing. */
    private static final int MAX_PRIVATE_SUBSCRIBERS = 100;

    private static final int FRAME_HEADER_LENGTH = 6;
    private static final String TIME = "\"time\":\"";

    private final String channel;
    private final String options;

    FeedChannel(final String channel, final String options) {
        this.channel = channel;
        this.options = options;
    }

    String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Connects a subscriber of a market's updates or, if the channel is private, of those of the key's account. */
    Subscriber subscribe(
            final Poller poller, final int port, final String symbol, final ApiKey key, final Consumer<String> messages)
            throws IOException {
        final String subscription =
                "{\"type\":\"subscribe\",\"channel\":\"" + channel + "\",\"symbol\":\"" + symbol + "\"" + options + "}";

        return new Subscriber(poller, port, null, subscription, messages);
    }

    /** Returns how many of a crowd of subscribers this channel can have. */
    int audience(final int crowd) {
        return crowd;
    }

    /** Whether this channel is compared with an earlier build, in which trades and books took different paths. */
    boolean isCompared() {
        return this == TRADES || this == BOOK;
    }

    /** Whether a message that follows the subscription's confirmation is an update, rather than a heartbeat. */
    boolean isUpdate(final String message) {
        return message.contains("\"snapshot\":false");
    }

    /** Returns the cluster time of the order that caused an update. */
    Instant timeOf(final String update) {
        final int start = update.indexOf(TIME) + TIME.length();
        return Instant.parse(update.substring(start, update.indexOf('"', start)));
    }
}
