package io.unidatum.exchange.node.journal;

import io.aeron.ExclusivePublication;
import io.aeron.Publication;
import io.unidatum.exchange.protocol.LiveFrameLayout;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.EpochNanoClock;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Sends the journal's frames to gateways while this node leads, without the detour through the archive. The service
 * executes only committed log entries, so every frame is committed.
 *
 * <p>It never waits for a reader. A frame that cannot be sent is omitted, and an announcement of the journal's end then
 * tells the readers to replay it. Confined to the service's thread.
 */
public final class LivePublisher implements AutoCloseable {
    /** The interval at which an idle leader shows its readers that they have missed nothing. */
    private static final long ANNOUNCEMENT_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

    private final UnsafeBuffer header = new UnsafeBuffer(new byte[LiveFrameLayout.HEADER_LENGTH]);
    private final ExclusivePublication publication;
    private final BooleanSupplier isLeader;
    private final EpochNanoClock clock;
    private long sentPosition = -1;
    private long nextAnnouncementNs = System.nanoTime();

    /** Creates a publisher, which owns the publication. */
    public LivePublisher(
            final ExclusivePublication publication, final BooleanSupplier isLeader, final EpochNanoClock clock) {
        this.publication = publication;
        this.isLeader = isLeader;
        this.clock = clock;
    }

    /** Sends a frame that extends the journal from one position to another, if that is possible at once. */
    void onFrame(
            final DirectBuffer buffer,
            final int offset,
            final int length,
            final long previousPosition,
            final long position) {
        if (isWanted()) {
            send(buffer, offset, length, previousPosition, position);
        }
    }

    /**
     * Announces the journal's end if its last frame was not sent, or if the interval has passed.
     *
     * @return 1 if an announcement was sent.
     */
    int announce(final long position, final long nowNs) {
        if (position == sentPosition && nowNs - nextAnnouncementNs < 0 || !isWanted()) {
            return 0;
        }
        nextAnnouncementNs = nowNs + ANNOUNCEMENT_INTERVAL_NS;
        return send(header, 0, 0, position, position) ? 1 : 0;
    }

    @Override
    public void close() {
        CloseHelper.quietClose(publication);
    }

    private boolean isWanted() {
        return isLeader.getAsBoolean() && publication.isConnected();
    }

    private boolean send(
            final DirectBuffer buffer,
            final int offset,
            final int length,
            final long previousPosition,
            final long position) {
        LiveFrameLayout.encodeHeader(header, previousPosition, position, clock.nanoTime());
        long result = publication.offer(header, 0, LiveFrameLayout.HEADER_LENGTH, buffer, offset, length);
        if (result == Publication.ADMIN_ACTION) {
            // The message did not fit into the rest of the term, and the next term has just begun.
            result = publication.offer(header, 0, LiveFrameLayout.HEADER_LENGTH, buffer, offset, length);
        }
        if (result > 0) {
            sentPosition = position;
        }
        return result > 0;
    }
}
