package io.unidatum.exchange.protocol;

import io.unidatum.exchange.sbe.common.MessageHeaderEncoder;
import io.unidatum.exchange.sbe.order.ClusterTimeDecoder;
import io.unidatum.exchange.sbe.order.ClusterTimeEncoder;
import org.agrona.MutableDirectBuffer;

/**
 * Tells a session that the leader is busy with a large command, and will respond afterwards. It is a ClusterTime with a
 * reserved request id, so that clients that predate it also take it as a sign of life.
 */
public final class ProgressNotice {
    /** Length in bytes, including the SBE header. */
    public static final int LENGTH = MessageHeaderEncoder.ENCODED_LENGTH + ClusterTimeEncoder.BLOCK_LENGTH;

    private static final long REQUEST_ID = -1;

    private ProgressNotice() {}

    /** Encodes a notice at offset 0. It has no sequence, because the command's events are incomplete. */
    public static void encode(final MutableDirectBuffer buffer, final long clusterTimeNs) {
        new ClusterTimeEncoder()
                .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
                .requestIdHigh(REQUEST_ID)
                .requestIdLow(REQUEST_ID)
                .time(clusterTimeNs)
                .lastSequence(0);
    }

    /** Whether a message is a notice, rather than the response to a query. */
    public static boolean matches(final ClusterTimeDecoder message) {
        return message.requestIdHigh() == REQUEST_ID && message.requestIdLow() == REQUEST_ID;
    }
}
