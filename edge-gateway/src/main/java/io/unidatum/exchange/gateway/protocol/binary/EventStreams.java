package io.unidatum.exchange.gateway.protocol.binary;

import io.unidatum.exchange.gateway.core.view.ReadModel;
import io.unidatum.exchange.gateway.protocol.binary.EventBatch.AccountFrames;
import io.unidatum.exchange.sbe.session.DeadManUpdateEncoder;
import io.unidatum.exchange.sbe.session.LogoutReason;
import java.nio.channels.ClosedChannelException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * Sends private events to the sessions that asked for them. A stream's first frames pass through the same event loop
 * queue as the live events, so events that those frames cover arrive before them, and all others after. Confined to the
 * binary port's event loop.
 */
final class EventStreams {
    /** The version of the session schema that has introduced DeadManUpdate. */
    private static final int DEAD_MAN_VERSION = 3;

    private final Long2ObjectHashMap<List<BinarySession>> byAccount = new Long2ObjectHashMap<>();
    private final List<BinarySession> interrupted = new ArrayList<>();
    private final BinaryVerticle server;
    private final BinaryVerticle.Parts parts;
    private final PrivateEvents events;
    private long batchSequence;

    EventStreams(final BinaryVerticle server, final BinaryVerticle.Parts parts, final int replayBytes) {
        this.server = server;
        this.parts = parts;
        this.events = new PrivateEvents(parts.feed(), replayBytes, batch -> server.onLoop(() -> onBatch(batch)));
    }

    /** Starts a session's stream after its {@code eventsAfter}. */
    void begin(final BinarySession session) {
        final long account = session.caller.account();
        if (!byAccount.containsKey(account)) {
            byAccount.put(account, new ArrayList<>());
            events.follow(account);
        }
        byAccount.get(account).add(session);
        start(session);
    }

    /** Continues the streams that a reload of the view has interrupted. Call it only while the view is current. */
    void continueInterrupted() {
        for (int i = 0; i < interrupted.size(); i++) {
            start(interrupted.get(i));
        }
        interrupted.clear();
    }

    /** Returns the sequence up to which a session has been sent all events, or 0 if it gets no live events. */
    long sentThrough(final BinarySession session) {
        return session.isStreaming ? Math.max(session.eventsAfter, batchSequence) : 0;
    }

    void onClosed(final BinarySession session) {
        final long account = session.caller.account();
        final List<BinarySession> own = byAccount.get(account);
        if (own != null && own.remove(session) && own.isEmpty()) {
            byAccount.remove(account);
            events.leave(account);
        }
        interrupted.remove(session);
    }

    private void start(final BinarySession session) {
        final long account = session.caller.account();
        final ReadModel readModel = parts.core().readModel();
        new StreamStart(readModel, events, parts.missedFills(), account, session.eventsAfter, new Start(session))
                .run()
                .whenComplete((nothing, failure) -> {
                    if (failure != null) {
                        server.onLoop(() -> session.end(
                                LogoutReason.EVENTS_UNAVAILABLE, "this gateway is starting or busy: try another one"));
                    }
                });
    }

    private void onBatch(final EventBatch batch) {
        if (batch.isReloaded()) {
            byAccount.values().forEach(own -> own.forEach(this::interrupt));
        }
        for (final AccountFrames changed : batch.accounts()) {
            final List<BinarySession> own = byAccount.getOrDefault(changed.account, List.of());
            for (int i = 0; i < own.size(); i++) {
                final BinarySession session = own.get(i);
                if (session.isStreaming) {
                    final Frames frames = changed.hasDeadManUpdate ? knownTo(session, changed.frames) : changed.frames;
                    session.send(frames.bytes(), 0, frames.length());
                    server.counters().onEvents(changed.events);
                }
            }
        }
        batchSequence = batch.sequence();
    }

    /** The view has skipped events, so the stream must resume like that of a client that was away. */
    private void interrupt(final BinarySession session) {
        if (session.isStreaming) {
            session.eventsAfter = sentThrough(session);
            session.isStreaming = false;
            interrupted.add(session);
        }
    }

    private static Frames knownTo(final BinarySession session, final Frames frames) {
        return session.schemaVersion >= DEAD_MAN_VERSION ? frames : frames.without(DeadManUpdateEncoder.TEMPLATE_ID);
    }

    private final class Start implements StreamStart.Target {
        private final BinarySession session;

        private Start(final BinarySession session) {
            this.session = session;
        }

        @Override
        public CompletionStage<?> onMissed(final Frames frames) {
            final CompletableFuture<Void> written = new CompletableFuture<>();
            server.onLoop(() -> {
                if (session.isActive()) {
                    session.sendAll(frames).onComplete(done -> written.complete(null));
                } else {
                    written.completeExceptionally(new ClosedChannelException());
                }
            });
            return written;
        }

        @Override
        public void onCaughtUp(final Frames frames, final long sequence) {
            server.onLoop(() -> {
                if (session.isActive()) {
                    session.eventsAfter = sequence;
                    session.isStreaming = true;
                    session.sendAll(knownTo(session, frames));
                }
            });
        }
    }
}
