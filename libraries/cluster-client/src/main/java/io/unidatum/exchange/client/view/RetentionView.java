package io.unidatum.exchange.client.view;

import io.unidatum.exchange.client.journal.SnapshotMessageHandler;
import io.unidatum.exchange.protocol.ProtocolLimits;
import io.unidatum.exchange.sbe.common.SpaceState;
import io.unidatum.exchange.sbe.snapshot.ConsumerStateDecoder;
import io.unidatum.exchange.sbe.snapshot.JournalSpaceStateDecoder;
import io.unidatum.exchange.sbe.snapshot.RetentionStateDecoder;
import io.unidatum.exchange.sbe.snapshot.SnapshotHeaderDecoder;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.agrona.DirectBuffer;

/**
 * A read model of journal retention: consumer positions, the retention floor, and the nodes that are low on disk space.
 * Load it from a node's reference data. Not thread safe.
 */
public final class RetentionView implements SnapshotMessageHandler {
    /** The last event that a consumer has acknowledged. */
    public record Point(long sequence, long position) {}

    private final Map<String, Point> consumers = new TreeMap<>();
    private final Set<Integer> scarce = new TreeSet<>();
    private final SnapshotHeaderDecoder header = new SnapshotHeaderDecoder();
    private final RetentionStateDecoder retentionState = new RetentionStateDecoder();
    private final ConsumerStateDecoder consumerState = new ConsumerStateDecoder();
    private final JournalSpaceStateDecoder spaceState = new JournalSpaceStateDecoder();
    private Point floor = new Point(0, 0);
    private Point end = new Point(0, 0);
    private long marginNs = ProtocolLimits.DEFAULT_RETENTION_MARGIN_NS;
    private int scarceMembers = ProtocolLimits.DEFAULT_SCARCE_MEMBERS;

    /** Creates an empty view. */
    public RetentionView() {}

    /** The acknowledged point of each registered consumer, by name. */
    public Map<String, Point> consumers() {
        return Collections.unmodifiableMap(consumers);
    }

    /** The ids of the nodes that are low on disk space. */
    public Set<Integer> scarce() {
        return Collections.unmodifiableSet(scarce);
    }

    /** The point up to which the journal is no longer needed, as of the last acknowledgement. */
    public Point floor() {
        return floor;
    }

    /** The end of the journal when the reference data was read. */
    public Point end() {
        return end;
    }

    /** Minimum journal retention in ns. */
    public long marginNs() {
        return marginNs;
    }

    /** Number of nodes that must be low on disk space for order entry to be suspended; at least 1. */
    public int scarceMembers() {
        return scarceMembers;
    }

    /** Whether new orders and order increases are currently rejected for lack of disk space. */
    public boolean isOrderEntrySuspended() {
        return scarce.size() >= scarceMembers;
    }

    @Override
    public void onSnapshotMessage(
            final int templateId,
            final DirectBuffer buffer,
            final int offset,
            final int blockLength,
            final int version) {
        switch (templateId) {
            case SnapshotHeaderDecoder.TEMPLATE_ID -> {
                header.wrap(buffer, offset, blockLength, version);
                end = new Point(header.lastSequence(), header.journalPosition());
            }
            case RetentionStateDecoder.TEMPLATE_ID -> {
                retentionState.wrap(buffer, offset, blockLength, version);
                floor = new Point(retentionState.floorSequence(), retentionState.floorPosition());
                marginNs = retentionState.marginNs();
                scarceMembers = retentionState.scarceMembers();
            }
            case ConsumerStateDecoder.TEMPLATE_ID -> {
                consumerState.wrap(buffer, offset, blockLength, version);
                consumers.put(consumerState.consumer(), new Point(consumerState.sequence(), consumerState.position()));
            }
            case JournalSpaceStateDecoder.TEMPLATE_ID -> {
                spaceState.wrap(buffer, offset, blockLength, version);
                if (spaceState.state() == SpaceState.SCARCE) {
                    scarce.add((int) spaceState.memberId());
                }
            }
            default -> {
                // Other messages do not affect retention.
            }
        }
    }
}
