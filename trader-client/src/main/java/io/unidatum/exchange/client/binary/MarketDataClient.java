package io.unidatum.exchange.client.binary;

import io.unidatum.exchange.protocol.SimpleOpenFraming;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.common.MessageHeaderEncoder;
import io.unidatum.exchange.sbe.publicdata.BookDecoder;
import io.unidatum.exchange.sbe.publicdata.DataChannel;
import io.unidatum.exchange.sbe.publicdata.DataHeartbeatDecoder;
import io.unidatum.exchange.sbe.publicdata.OrderEventsDecoder;
import io.unidatum.exchange.sbe.publicdata.SubscribeEncoder;
import io.unidatum.exchange.sbe.publicdata.SubscriptionResult;
import io.unidatum.exchange.sbe.publicdata.SubscriptionStatusDecoder;
import io.unidatum.exchange.sbe.publicdata.TickerDecoder;
import io.unidatum.exchange.sbe.publicdata.TradesDecoder;
import io.unidatum.exchange.sbe.session.LogoutDecoder;
import io.unidatum.exchange.sbe.session.RejectDecoder;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import javax.net.ssl.SSLContext;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Reads public market data from a gateway's binary port on a dedicated thread, and maintains the books. No API key is
 * needed. The client resubscribes at the next gateway if the connection is lost, market data is unavailable, a book
 * fails its sequence or checksum check, or the listener throws. Thread safe.
 */
public final class MarketDataClient implements AutoCloseable {
    /** Read and connect timeout: three heartbeat intervals. */
    private static final int TIMEOUT_MS = 3_000;

    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(250);

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final BookDecoder book = new BookDecoder();
    private final OrderEventsDecoder orderEvents = new OrderEventsDecoder();
    private final TradesDecoder trades = new TradesDecoder();
    private final TickerDecoder ticker = new TickerDecoder();
    private final SubscriptionStatusDecoder status = new SubscriptionStatusDecoder();
    private final Map<Topic, PublicBook> books = new HashMap<>();
    private final Dialer dialer = new Dialer();
    private final List<GatewayAddress> gateways;
    private final SSLContext tls;
    private final List<Topic> topics;
    private final MarketDataListener listener;
    private volatile Wire wire;
    private volatile boolean isClosed;

    /**
     * A market data subscription.
     *
     * @param channel the type of data.
     * @param symbol such as {@code DEC/USD}.
     * @param depth for {@code ORDERBOOK}, 1 to 1000 levels per side.
     */
    public record Topic(DataChannel channel, String symbol, int depth) {
        /** Checks that the request can be encoded. */
        public Topic {
            if (symbol.length() > SubscribeEncoder.symbolLength()
                    || depth < 0
                    || depth > SubscribeEncoder.depthMaxValue()) {
                throw new IllegalArgumentException("symbol too long or depth out of range: " + symbol + ", " + depth);
            }
        }

        /** Creates a topic with the default depth of 20 levels per side. */
        public Topic(final DataChannel channel, final String symbol) {
            this(channel, symbol, 20);
        }
    }

    private MarketDataClient(
            final List<GatewayAddress> gateways,
            final SSLContext tls,
            final List<Topic> topics,
            final MarketDataListener listener) {
        this.gateways = List.copyOf(gateways);
        this.tls = tls;
        this.topics = List.copyOf(topics);
        this.listener = listener;
    }

    /**
     * Starts a client, which connects in the background and keeps the JVM alive until it is closed.
     *
     * @param tls the TLS context, or null for plain TCP.
     */
    public static MarketDataClient launch(
            final List<GatewayAddress> gateways,
            final SSLContext tls,
            final List<Topic> topics,
            final MarketDataListener listener) {
        if (gateways.isEmpty() || topics.isEmpty()) {
            throw new IllegalArgumentException("name at least one gateway and one topic");
        }
        final MarketDataClient client = new MarketDataClient(gateways, tls, topics, listener);
        new Thread(client::run, "market-data-client").start();
        return client;
    }

    @Override
    public void close() {
        isClosed = true;
        final Wire current = wire;
        if (current != null) {
            current.close();
        }
    }

    private void run() {
        for (int next = 0; !isClosed; next = (next + 1) % gateways.size()) {
            final GatewayAddress gateway = gateways.get(next);
            try (Wire opened = Wire.open(gateway, dialer, tls, TIMEOUT_MS)) {
                wire = opened;
                books.clear();
                for (final Topic topic : topics) {
                    subscribe(topic);
                }
                while (!isClosed) {
                    opened.read();
                    onMessage(opened.message());
                }
            } catch (final IOException | RuntimeException ex) {
                if (!isClosed) {
                    listener.onDisconnected(gateway, ex.toString());
                    LockSupport.parkNanos(RETRY_NS);
                }
            }
        }
    }

    private void subscribe(final Topic topic) throws IOException {
        final int length =
                SimpleOpenFraming.HEADER_LENGTH + MessageHeaderEncoder.ENCODED_LENGTH + SubscribeEncoder.BLOCK_LENGTH;
        final UnsafeBuffer frame = new UnsafeBuffer(new byte[length]);
        SimpleOpenFraming.put(frame, 0, length);
        new SubscribeEncoder()
                .wrapAndApplyHeader(frame, SimpleOpenFraming.HEADER_LENGTH, new MessageHeaderEncoder())
                .symbol(topic.symbol())
                .channel(topic.channel())
                .depth(topic.depth());
        wire.write(frame.byteArray(), length);
    }

    private void onMessage(final DirectBuffer message) throws IOException {
        header.wrap(message, 0);
        if (header.schemaId() == BookDecoder.SCHEMA_ID) {
            onData(message);
        } else if (header.schemaId() == RejectDecoder.SCHEMA_ID && header.templateId() == RejectDecoder.TEMPLATE_ID) {
            throw new IOException(
                    new RejectDecoder().wrapAndApplyHeader(message, 0, header).text());
        } else if (header.schemaId() == LogoutDecoder.SCHEMA_ID && header.templateId() == LogoutDecoder.TEMPLATE_ID) {
            throw new IOException(
                    new LogoutDecoder().wrapAndApplyHeader(message, 0, header).text());
        }
    }

    private void onData(final DirectBuffer message) throws IOException {
        switch (header.templateId()) {
            case BookDecoder.TEMPLATE_ID -> onBook(book.wrapAndApplyHeader(message, 0, header));
            case OrderEventsDecoder.TEMPLATE_ID -> onOrderEvents(orderEvents.wrapAndApplyHeader(message, 0, header));
            case TradesDecoder.TEMPLATE_ID -> listener.onTrades(trades.wrapAndApplyHeader(message, 0, header));
            case TickerDecoder.TEMPLATE_ID -> listener.onTicker(ticker.wrapAndApplyHeader(message, 0, header));
            case SubscriptionStatusDecoder.TEMPLATE_ID -> {
                listener.onStatus(status.wrapAndApplyHeader(message, 0, header));
                if (status.result() == SubscriptionResult.MARKET_DATA_UNAVAILABLE) {
                    throw new IOException("the gateway has no market data for " + status.symbol());
                }
            }
            case DataHeartbeatDecoder.TEMPLATE_ID -> {
                if (new DataHeartbeatDecoder()
                                .wrapAndApplyHeader(message, 0, header)
                                .stale()
                        == BooleanType.TRUE) {
                    throw new IOException("the gateway's market data is stale");
                }
            }
            default -> {
                // Ignore messages from later protocol versions.
            }
        }
    }

    private void onBook(final BookDecoder message) throws IOException {
        final PublicBook kept = bookOf(message.channel(), message.symbol());
        check(kept, kept.apply(message));
        listener.onBook(kept);
    }

    private void onOrderEvents(final OrderEventsDecoder message) throws IOException {
        final PublicBook kept = bookOf(DataChannel.LEVEL3_COMPLETE, message.symbol());
        check(kept, kept.apply(message));
        listener.onOrderEvents(message.sbeRewind());
        if (message.partial() != BooleanType.TRUE) {
            listener.onBook(kept);
        }
    }

    private PublicBook bookOf(final DataChannel channel, final String symbol) {
        return books.computeIfAbsent(new Topic(channel, symbol), topic -> new PublicBook(symbol, channel));
    }

    private static void check(final PublicBook book, final boolean isIntact) throws IOException {
        if (!isIntact) {
            throw new IOException("the book of " + book.symbol() + " has a gap or a wrong checksum");
        }
    }
}
