package io.unidatum.exchange.gateway.protocol.binary;

import io.github.bucket4j.Bucket;
import io.unidatum.exchange.gateway.core.market.Markets;
import io.unidatum.exchange.gateway.core.view.InstrumentDirectory;
import io.unidatum.exchange.gateway.protocol.socket.ClientChannels;
import io.unidatum.exchange.gateway.protocol.socket.ClientWebSocket;
import io.unidatum.exchange.gateway.protocol.socket.SocketQuota;
import io.unidatum.exchange.gateway.protocol.socket.Sockets;
import io.unidatum.exchange.gateway.settings.GatewayLimits;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.publicdata.DataChannel;
import io.unidatum.exchange.sbe.publicdata.SubscribeDecoder;
import io.unidatum.exchange.sbe.publicdata.UnsubscribeDecoder;
import io.unidatum.exchange.sbe.session.RejectCode;
import java.util.HashMap;
import java.util.Map;
import org.agrona.DirectBuffer;

/**
 * Manages connections that began with a market data request instead of a logon. They can never log on, and have a
 * separate limit so that they cannot displace traders. Requests are decoded on the binary port's event loop and
 * executed on the market hub's.
 */
public final class MarketDataSessions {
    static final long TICK_MS = 1_000;

    /**
     * Limit across all connections. It protects the hub's loop, which also handles orders, because reconnecting resets
     * a client's own limit.
     */
    private static final int REQUESTS_PER_SECOND = 5_000;

    private final Bucket allRequests = Sockets.perSecond(REQUESTS_PER_SECOND);
    private final Map<BinarySession, Reader> readers = new HashMap<>();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final SubscribeDecoder subscribe = new SubscribeDecoder();
    private final UnsubscribeDecoder unsubscribe = new UnsubscribeDecoder();
    private final BinaryVerticle server;
    private final Parts parts;
    private final int maxSessions;
    private final SocketQuota quota;

    /** Closed connections whose requests may still be queued on the hub's loop. They count towards the limit. */
    private int closing;

    /** Dependencies of market data sessions, which use the WebSocket limits. */
    public record Parts(Markets markets, InstrumentDirectory instruments, GatewayLimits limits) {}

    private record Reader(MarketDataSession data, Bucket requests) {}

    MarketDataSessions(
            final BinaryVerticle server, final Parts parts, final int maxSessions, final ClientChannels channels) {
        this.quota = channels.quota("binary_market_data", maxSessions, Math.max(1, maxSessions / 4));
        this.server = server;
        this.parts = parts;
        this.maxSessions = maxSessions;
    }

    /** Returns false if the connection has ended because of the message. */
    boolean onMessage(final BinarySession session, final DirectBuffer buffer, final int offset, final int length) {
        final MarketDataSession.Request request = read(buffer, offset, length);
        if (request == null) {
            session.refuse(
                    RejectCode.BAD_MESSAGE, header.templateId(), "expected Subscribe or Unsubscribe of schema 6");
            return false;
        }
        if (!readers.containsKey(session) && !admit(session)) {
            session.refuse(
                    RejectCode.TOO_MANY_SESSIONS,
                    header.templateId(),
                    "no room for market data here: try another gateway");
            return false;
        }
        final Reader reader = readers.computeIfAbsent(session, this::open);
        if (!reader.requests().tryConsume(1) || !allRequests.tryConsume(1)) {
            session.refuse(
                    RejectCode.RATE_LIMITED,
                    header.templateId(),
                    "too many requests, from you or from all: try again later");
            return false;
        }
        parts.markets().loop().execute(() -> reader.data().onRequest(request));
        return true;
    }

    void onTick() {
        readers.values().forEach(reader -> parts.markets().loop().execute(() -> reader.data()
                .onTick(System.nanoTime())));
    }

    void onClosed(final BinarySession session) {
        final Reader reader = readers.remove(session);
        if (reader != null) {
            reader.data().onClosed();
            closing++;
            parts.markets().loop().execute(() -> {
                reader.data().endSubscriptions();
                server.onLoop(() -> closing--);
            });
        }
    }

    /** Checks the session limit, of which one address may use at most a quarter. */
    private boolean admit(final BinarySession session) {
        return session.channel.tryEnter(quota, session.address()) == null && readers.size() + closing < maxSessions;
    }

    private Reader open(final BinarySession session) {
        session.state(BinarySession.State.MARKET_DATA);
        final MarketDataSession data = new MarketDataSession(
                parts,
                session.socket(),
                session.usesTraderSchema(),
                (reason, text) -> server.onLoop(() -> session.end(reason, text)));
        // A message names one symbol only, so a client must be able to send all of its subscriptions at once.
        return new Reader(data, ClientWebSocket.messageLimit(parts.limits().maxSubscriptionsPerConnection));
    }

    /** Decodes a request, or returns null if the message is not a valid one. */
    private MarketDataSession.Request read(final DirectBuffer buffer, final int offset, final int length) {
        header.wrap(buffer, offset);
        if (header.schemaId() != SubscribeDecoder.SCHEMA_ID
                || length != MessageHeaderDecoder.ENCODED_LENGTH + header.blockLength()) {
            return null;
        }
        if (header.templateId() == SubscribeDecoder.TEMPLATE_ID
                && header.blockLength() >= SubscribeDecoder.BLOCK_LENGTH) {
            subscribe.wrapAndApplyHeader(buffer, offset, header);
            return request(true, subscribe.symbol(), subscribe.channelRaw(), subscribe.depth());
        }
        if (header.templateId() == UnsubscribeDecoder.TEMPLATE_ID
                && header.blockLength() >= UnsubscribeDecoder.BLOCK_LENGTH) {
            unsubscribe.wrapAndApplyHeader(buffer, offset, header);
            return request(false, unsubscribe.symbol(), unsubscribe.channelRaw(), 0);
        }
        return null;
    }

    private static MarketDataSession.Request request(
            final boolean isSubscribe, final String symbol, final short channel, final int depth) {
        return new MarketDataSession.Request(
                isSubscribe, symbol.replaceAll("[^ -~]", "?"), DataChannel.get(channel), depth);
    }
}
