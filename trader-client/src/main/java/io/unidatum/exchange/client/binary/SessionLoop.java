package io.unidatum.exchange.client.binary;

import io.unidatum.exchange.protocol.ProtocolLimits;
import io.unidatum.exchange.sbe.order.CommandOutcomeDecoder;
import io.unidatum.exchange.sbe.session.LogonAcceptedDecoder;
import io.unidatum.exchange.sbe.session.RejectCode;
import io.unidatum.exchange.sbe.session.RejectDecoder;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Keeps a client logged on. The reader thread connects and reads. The timer thread sends heartbeats, expires commands
 * and detects an unresponsive gateway. New commands are written by the submitting thread.
 *
 * <p>One lock guards both the in-flight commands and socket writes, so commands are sent in submission order. Listeners
 * are never called with the lock held.
 */
final class SessionLoop implements Inbound.Target {
    private static final long TICK_NS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long LOGOUT_WAIT_MS = 2_000;
    private static final long STABLE_SESSION_NS = TimeUnit.SECONDS.toNanos(1);
    private static final byte[] HEARTBEAT = SessionFrames.heartbeat();

    private final BinaryClientContext ctx;
    private final Handshake handshake;
    private final Inbound inbound;
    private final Thread reader;
    private final Thread timer;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final AddressRotation addresses = new AddressRotation();
    private final InFlightCommands flights = new InFlightCommands();
    private final Numbering numbering;
    private final Outbound outbound;
    private final long clockOffsetNs = TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis()) - System.nanoTime();

    private volatile long clusterOffsetNs = clockOffsetNs;
    private volatile Wire wire;
    private volatile boolean loggedOn;
    private volatile boolean closed;
    private volatile GatewayAddress gateway;
    private volatile long account;
    private volatile long connectionId;
    private volatile long eventsThrough;
    private volatile int logons;
    private volatile String problem = "not logged on yet";
    private int window;

    SessionLoop(final BinaryClientContext ctx) {
        this.ctx = ctx;
        handshake = new Handshake(ctx);
        inbound = new Inbound(ctx.eventListener(), this);
        numbering = new Numbering(ctx);
        outbound = new Outbound(flights, numbering, this::write, this::clusterTimeNs);
        connectionId = ctx.connectionId();
        eventsThrough = ctx.eventsAfter();
        window = ctx.windowSize();
        reader = new Thread(this::keepLoggedOn, ctx.name());
        reader.setDaemon(true);
        timer = new Thread(this::runTimer, ctx.name() + "-timer");
        timer.setDaemon(true);
    }

    void start() {
        reader.start();
        timer.start();
    }

    boolean awaitLoggedOn(final long timeoutNs) throws InterruptedException {
        lock.lock();
        try {
            long rest = timeoutNs;
            while (!loggedOn && !closed && rest > 0) {
                rest = changed.awaitNanos(rest);
            }
            return loggedOn;
        } finally {
            lock.unlock();
        }
    }

    boolean submit(final List<InFlightCommand> commands) {
        lock.lock();
        try {
            if (closed || flights.size() + commands.size() > window || outbound.isTooFarAhead(commands)) {
                return false;
            }
            for (final InFlightCommand flight : commands) {
                if (flights.contains(flight.key)) {
                    throw new IllegalArgumentException("a command with this request id is still in flight");
                }
            }
            outbound.submit(commands, System.nanoTime());
            return true;
        } finally {
            lock.unlock();
        }
    }

    boolean isNumbering() {
        lock.lock();
        try {
            return numbering.epoch() != 0;
        } finally {
            lock.unlock();
        }
    }

    long clusterTimeNs() {
        return System.nanoTime() + clusterOffsetNs;
    }

    BinaryClientStatus status() {
        final int inFlight;
        lock.lock();
        try {
            inFlight = flights.size();
        } finally {
            lock.unlock();
        }
        return new BinaryClientStatus(
                loggedOn, gateway, account, connectionId, inFlight, eventsThrough, logons, loggedOn ? "" : problem);
    }

    void close(final boolean logOut) {
        final List<InFlightCommand> left;
        lock.lock();
        try {
            if (closed) {
                return;
            }
            closed = true;
            if (logOut && loggedOn) {
                write(SessionFrames.logout());
            }
            left = flights.removeAll();
            changed.signalAll();
        } finally {
            lock.unlock();
        }
        left.forEach(SessionLoop::fail);
        if (logOut && loggedOn) {
            // The gateway responds and disconnects once the exchange has processed the logout.
            join(reader);
        }
        closeWire();
        LockSupport.unpark(reader);
        LockSupport.unpark(timer);
        join(reader);
        join(timer);
    }

    @Override
    public void onOutcome(final CommandOutcomeDecoder outcome) {
        final InFlightCommand flight;
        final InFlightCommands.Verdict verdict;
        lock.lock();
        try {
            flight = flights.find(outcome.requestIdHigh(), outcome.requestIdLow());
            if (flight == null) {
                outbound.onOtherOutcome(outcome, System.nanoTime());
                return;
            }
            verdict = outbound.onOutcome(flight, outcome, System.nanoTime());
        } finally {
            lock.unlock();
        }
        if (verdict == InFlightCommands.Verdict.FINAL) {
            flight.listener.onOutcome(outcome);
        } else if (verdict == InFlightCommands.Verdict.IN_DOUBT) {
            flight.listener.onFailure(BinaryFailure.IN_DOUBT, RejectCode.NULL_VAL);
        }
    }

    @Override
    public void onReject(final RejectDecoder reject) {
        final RejectCode code = reject.code();
        final InFlightCommand flight;
        final InFlightCommands.Verdict verdict;
        lock.lock();
        try {
            flight = flights.find(reject.requestIdHigh(), reject.requestIdLow());
            if (flight == null) {
                problem = "rejected: " + code + ": " + reject.text();
                outbound.onOtherReject(reject.requestIdHigh(), reject.requestIdLow(), System.nanoTime());
                return;
            }
            verdict = outbound.onReject(flight, code, System.nanoTime());
        } finally {
            lock.unlock();
        }
        if (verdict != InFlightCommands.Verdict.RETRY) {
            flight.listener.onReject(
                    verdict == InFlightCommands.Verdict.FINAL ? BinaryFailure.NO_EFFECT : BinaryFailure.IN_DOUBT,
                    code,
                    reject.text());
        }
    }

    @Override
    public void onHeartbeat(final long time, final long through) {
        clusterOffsetNs = time - System.nanoTime();
        if (through > 0) {
            eventsThrough = through;
        }
    }

    @Override
    public void onEventsThrough(final long sequence) {
        eventsThrough = sequence;
    }

    private void keepLoggedOn() {
        long backOffNs = ctx.minBackOffNs();
        int next = 0;
        int failed = 0;
        while (!closed) {
            final GatewayAddress address = ctx.gateways().get(next);
            final int logonsBefore = logons;
            final long startedNs = System.nanoTime();
            try {
                session(address);
            } catch (final IOException | RuntimeException ex) {
                onLost(address, ex, logons > logonsBefore);
            }
            next = (next + 1) % ctx.gateways().size();
            // A short-lived session, such as a superseded one, counts as a failure so that back-off applies.
            failed = logons > logonsBefore && System.nanoTime() - startedNs > STABLE_SESSION_NS ? 0 : failed + 1;
            if (failed == 0) {
                backOffNs = ctx.minBackOffNs();
            } else if (failed % ctx.gateways().size() == 0 && !closed) {
                LockSupport.parkNanos(backOffNs);
                backOffNs = Math.min(2 * backOffNs, ctx.maxBackOffNs());
            }
        }
    }

    private void session(final GatewayAddress address) throws IOException {
        try (Wire connection = Wire.open(address, addresses.next(address), ctx.tls(), ctx.connectTimeoutMs())) {
            wire = connection;
            if (closed) {
                return;
            }
            final LogonAcceptedDecoder accepted = handshake.logOn(connection, connectionId, eventsThrough);
            connection.disableReadTimeout();
            clusterOffsetNs = accepted.time() - System.nanoTime();
            gateway = address;
            account = accepted.account();
            connectionId = accepted.connectionId();
            ctx.eventListener().onLoggedOn(address, accepted);
            onLoggedOn(accepted.maxInFlight(), accepted.actingVersion());
            while (true) {
                final int length = connection.read();
                inbound.onMessage(connection.message(), length);
            }
        }
    }

    private void onLoggedOn(final int maxInFlight, final int schemaVersion) {
        lock.lock();
        try {
            window = Math.min(ctx.windowSize(), maxInFlight);
            logons++;
            loggedOn = true;
            outbound.onLoggedOn(schemaVersion, System.nanoTime());
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    private void onLost(final GatewayAddress address, final Exception reason, final boolean wasLoggedOn) {
        lock.lock();
        try {
            loggedOn = false;
            outbound.onDisconnected();
            problem = address + ": " + reason.getMessage();
        } finally {
            lock.unlock();
        }
        if (wasLoggedOn) {
            ctx.eventListener().onDisconnected(problem);
        }
    }

    private void runTimer() {
        long nextHeartbeatNs = System.nanoTime();
        while (!closed) {
            LockSupport.parkNanos(TICK_NS);
            final long nowNs = System.nanoTime();
            final Wire current = wire;
            final long silentNs =
                    ProtocolLimits.SILENT_INTERVALS * TimeUnit.MILLISECONDS.toNanos(ctx.heartbeatIntervalMs());
            if (loggedOn && current != null && nowNs - current.lastReadNs() > silentNs) {
                // Close before taking the lock: its holder may be blocked writing to this gateway.
                current.close();
            }
            if (lock.tryLock()) {
                List<InFlightCommand> expired = List.of();
                try {
                    if (loggedOn && nowNs - nextHeartbeatNs >= 0) {
                        nextHeartbeatNs = nowNs + TimeUnit.MILLISECONDS.toNanos(ctx.heartbeatIntervalMs());
                        write(HEARTBEAT);
                    }
                    outbound.onTick(nowNs);
                    expired = flights.removeExpired(nowNs);
                } finally {
                    lock.unlock();
                }
                expired.forEach(SessionLoop::fail);
            }
        }
    }

    /** Writes a frame while logged on. A failure closes the connection, which makes the reader thread reconnect. */
    private void write(final byte[] frame) {
        try {
            wire.write(frame, frame.length);
        } catch (final IOException ex) {
            wire.close();
        }
    }

    private void closeWire() {
        final Wire current = wire;
        if (current != null) {
            current.close();
        }
    }

    private static void fail(final InFlightCommand flight) {
        flight.listener.onFailure(
                flight.copies == 0 ? BinaryFailure.NO_EFFECT : BinaryFailure.IN_DOUBT, RejectCode.NULL_VAL);
    }

    private static void join(final Thread thread) {
        if (Thread.currentThread() == thread) {
            return;
        }
        try {
            thread.join(LOGOUT_WAIT_MS);
        } catch (final InterruptedException ex) {
            Thread.currentThread().interrupt();
        }
    }
}
