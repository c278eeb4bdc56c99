package io.unidatum.exchange.gateway.protocol.binary;

import io.netty.buffer.Unpooled;
import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.gateway.core.market.Channel;
import io.unidatum.exchange.gateway.core.market.MarketHub;
import io.unidatum.exchange.gateway.core.market.MarketListener;
import io.unidatum.exchange.gateway.core.market.MarketMessage;
import io.unidatum.exchange.gateway.core.market.MarketSbe;
import io.unidatum.exchange.gateway.core.market.Subscription;
import io.unidatum.exchange.gateway.core.view.InstrumentInfo;
import io.unidatum.exchange.gateway.protocol.socket.ClientChannel;
import io.unidatum.exchange.sbe.publicdata.DataChannel;
import io.unidatum.exchange.sbe.publicdata.SubscriptionResult;
import io.unidatum.exchange.sbe.session.LogoutReason;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.internal.buffer.BufferInternal;
import io.vertx.core.net.NetSocket;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;

/** The subscriptions of a connection that reads public market data. Confined to the market hub's event loop. */
final class MarketDataSession implements MarketListener {
    /** A client is disconnected after this time without reading, or without a subscription. */
    private static final long IDLE_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(30);

    private final Map<Key, Entry> subscriptions = new LinkedHashMap<>();
    private final AtomicLong unread = new AtomicLong();
    private final MarketDataSessions.Parts parts;
    private final MarketHub hub;
    private final NetSocket socket;
    private final boolean usesTraderSchema;
    private final BiConsumer<LogoutReason, String> end;
    private long writableNs = System.nanoTime();
    private long subscribedNs = writableNs;
    private volatile boolean isClosed;

    /** A subscribe or unsubscribe request. The symbol is printable ASCII. */
    record Request(boolean isSubscribe, String symbol, DataChannel channel, int depth) {}

    private record Key(DataChannel channel, String symbol) {}

    private record Entry(Subscription subscription, long sinceNs) {}

    /** {@code end} sends a Logout with the reason and closes the connection. */
    MarketDataSession(
            final MarketDataSessions.Parts parts,
            final NetSocket socket,
            final boolean usesTraderSchema,
            final BiConsumer<LogoutReason, String> end) {
        this.parts = parts;
        this.hub = parts.markets().hub();
        this.socket = socket;
        this.usesTraderSchema = usesTraderSchema;
        this.end = end;
    }

    @Override
    public boolean isWritable() {
        return !isClosed && unread.get() < parts.limits().webSocketQueueBytes;
    }

    @Override
    public void send(final MarketMessage message) {
        write(message.sbe());
    }

    @Override
    public void encode(final MarketMessage message) {
        message.sbe();
    }

    void onRequest(final Request request) {
        final SubscriptionResult result = isClosed ? null : execute(request);
        if (result != null) {
            write(MarketSbe.status(request.symbol(), request.channel(), result, 0));
        }
    }

    /** Sends a heartbeat and checks timeouts. Called once a second. */
    void onTick(final long nowNs) {
        subscriptions.entrySet().removeIf(entry -> giveUp(entry.getKey(), entry.getValue(), nowNs));
        if (isWritable()) {
            writableNs = nowNs;
            final boolean hasTickers =
                    subscriptions.keySet().stream().anyMatch(key -> key.channel() == DataChannel.TICKER);
            write(MarketSbe.heartbeat(hub.isStale(hasTickers)));
        }
        if (!subscriptions.isEmpty()) {
            subscribedNs = nowNs;
        }
        if (nowNs - writableNs > IDLE_TIMEOUT_NS) {
            end.accept(LogoutReason.SLOW_CONSUMER, "you have read nothing for 30 s");
        } else if (nowNs - subscribedNs > IDLE_TIMEOUT_NS) {
            end.accept(LogoutReason.HEARTBEAT_TIMEOUT, "you have had no subscription for 30 s");
        }
    }

    /** Marks the session as closed, so that queued requests are skipped. May be called from any thread. */
    void onClosed() {
        isClosed = true;
    }

    void endSubscriptions() {
        subscriptions.values().forEach(entry -> entry.subscription().end());
        subscriptions.clear();
    }

    /** Executes a request. Returns the result to send, or null if the new subscription sends its own confirmation. */
    private SubscriptionResult execute(final Request request) {
        final Channel channel = Channel.of(request.channel());
        // After MARKET_DATA_UNAVAILABLE, clients would reconnect endlessly, which also interrupts their books.
        if (channel == null || channel == Channel.TICKER && !hub.offersTickers()) {
            return SubscriptionResult.UNKNOWN_CHANNEL;
        }
        final InstrumentInfo instrument;
        try {
            instrument = parts.instruments().require(request.symbol());
        } catch (final ApiException ex) {
            return switch (ex.error().code()) {
                case "UNKNOWN_SYMBOL" -> SubscriptionResult.UNKNOWN_SYMBOL;
                case "AMBIGUOUS_SYMBOL" -> SubscriptionResult.AMBIGUOUS_SYMBOL;
                default -> SubscriptionResult.MARKET_DATA_UNAVAILABLE;
            };
        }
        final int depth = channel == Channel.ORDERBOOK && request.isSubscribe() ? request.depth() : 1;
        if (depth < 1 || depth > MarketHub.MAX_LEVELS) {
            return SubscriptionResult.INVALID_DEPTH;
        }
        final Key key = new Key(request.channel(), instrument.symbol());
        final Entry replaced = subscriptions.remove(key);
        if (replaced != null) {
            replaced.subscription().end();
        }
        if (!request.isSubscribe()) {
            return SubscriptionResult.UNSUBSCRIBED;
        }
        if (subscriptions.size() >= parts.limits().maxSubscriptionsPerConnection) {
            return SubscriptionResult.TOO_MANY_SUBSCRIPTIONS;
        }
        subscriptions.put(key, new Entry(hub.subscribe(this, channel, instrument, depth, null), System.nanoTime()));
        return null;
    }

    private boolean giveUp(final Key key, final Entry entry, final long nowNs) {
        if (entry.subscription().isActive()
                || nowNs - entry.sinceNs() < TimeUnit.MILLISECONDS.toNanos(Subscription.WAIT_MS)) {
            return false;
        }
        entry.subscription().end();
        write(MarketSbe.status(key.symbol(), key.channel(), SubscriptionResult.MARKET_DATA_UNAVAILABLE, 0));
        return true;
    }

    /**
     * Writes a frame and tracks the backlog. The socket's own check is unusable: from another thread, it reports a full
     * queue after a few writes.
     */
    private void write(final byte[] frame) {
        final int limit = parts.limits().webSocketQueueBytes;
        unread.addAndGet(frame.length);
        ClientChannel.of(socket)
                .track(socket.write(inClientSchema(frame)), frame.length)
                .onComplete(done -> {
                    if (done.failed()) {
                        onClosed();
                    }
                    final long before = unread.getAndAdd(-frame.length);
                    if (before >= limit / 2 && before - frame.length < limit / 2) {
                        parts.markets().loop().execute(this::catchUp);
                    }
                });
    }

    /** All subscribers share the frame, so its header can be translated only in a copy. */
    private Buffer inClientSchema(final byte[] frame) {
        if (!usesTraderSchema) {
            return BufferInternal.buffer(Unpooled.wrappedBuffer(frame));
        }
        final Buffer copy = Buffer.buffer(frame);
        TraderHeaders.fromSource(copy, 0);
        return copy;
    }

    private void catchUp() {
        writableNs = System.nanoTime();
        Subscription.catchUp(subscriptions.values().stream().map(Entry::subscription));
    }
}
