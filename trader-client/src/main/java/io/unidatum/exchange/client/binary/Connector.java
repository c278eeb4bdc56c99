package io.unidatum.exchange.client.binary;

import io.unidatum.exchange.sbe.session.LogonAcceptedDecoder;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;

/** Logs on to the gateways in turn. One thread at a time may use it, and any thread may close it. */
final class Connector implements AutoCloseable {
    /** The time after which no gateway can still deliver a request to open the logical connection. */
    private static final long OPEN_LIFETIME_NS = TimeUnit.SECONDS.toNanos(30);

    private final BinaryClientContext ctx;
    private final Handshake handshake;
    private final Dialer dialer = new Dialer();

    private volatile Wire latest;
    private volatile boolean isClosed;
    private int next;
    private int lateOpens;
    private long lateOpensUntilNs;
    private long fencingToken;

    /** Whether a logon without a token was left unanswered. If it arrives late, it counts as a takeover. */
    private boolean isTakeoverInDoubt;

    /** A gateway's answer that another client has taken over, which is final; null until then. */
    private LoggedOutException takeover;

    /**
     * A connection on which the gateway has accepted the logon.
     *
     * @param accepted valid until the next frame is read.
     * @param eventsAfter the position that the logon has asked for.
     */
    record Session(GatewayAddress gateway, Wire wire, LogonAcceptedDecoder accepted, long eventsAfter) {}

    Connector(final BinaryClientContext ctx) {
        this.ctx = ctx;
        handshake = new Handshake(ctx);
    }

    GatewayAddress nextGateway() {
        final GatewayAddress gateway = ctx.gateways().get(next);
        next = (next + 1) % ctx.gateways().size();
        return gateway;
    }

    Session logOn(final GatewayAddress gateway, final long connectionId, final long eventsAfter) throws IOException {
        if (takeover != null) {
            throw takeover;
        }
        final Wire wire = Wire.open(gateway, dialer, ctx.tls(), ctx.connectTimeoutMs());
        latest = wire;
        try {
            if (isClosed) {
                throw new IOException("the client is closed");
            }
            final LogonAcceptedDecoder accepted = handshake.logOn(wire, connectionId, fencingToken, eventsAfter);
            fencingToken = accepted.fencingToken();
            wire.disableReadTimeout();
            return new Session(gateway, wire, accepted, eventsAfter);
        } catch (final IOException | RuntimeException ex) {
            wire.close();
            if (connectionId != 0 && handshake.isInDoubt()) {
                expectLateOpen();
                isTakeoverInDoubt |= fencingToken == 0;
            }
            if (ex instanceof LoggedOutException logout && logout.isSuperseded() && isFenced()) {
                takeover = logout;
            }
            throw ex;
        }
    }

    /**
     * Notes that the client has left a gateway that may still open the logical connection on its behalf, once it
     * reaches the cluster. That would supersede the client's own next session.
     */
    void expectLateOpen() {
        final long nowNs = System.nanoTime();
        isTakeoverInDoubt &= expectedLateOpens(nowNs) > 0;
        lateOpens = Math.min(expectedLateOpens(nowNs) + 1, ctx.gateways().size());
        lateOpensUntilNs = nowNs + OPEN_LIFETIME_NS;
    }

    /** Whether such a gateway may be the cause of a SUPERSEDED. Each can be the cause of only one. */
    boolean takeLateOpen() {
        final int expected = expectedLateOpens(System.nanoTime());
        lateOpens = Math.max(0, expected - 1);
        if (takeover != null || expected == 0) {
            return false;
        }
        if (isTakeoverInDoubt) {
            isTakeoverInDoubt = false;
            fencingToken = 0;
        }
        return true;
    }

    /** Ends the logon in progress, or else the latest session, and refuses further logons. */
    @Override
    public void close() {
        isClosed = true;
        CloseHelper.close(latest);
    }

    /** Whether only another client can have a later token than this one. */
    private boolean isFenced() {
        return fencingToken != 0 && !(isTakeoverInDoubt && expectedLateOpens(System.nanoTime()) > 0);
    }

    private int expectedLateOpens(final long nowNs) {
        return nowNs - lateOpensUntilNs < 0 ? lateOpens : 0;
    }
}
