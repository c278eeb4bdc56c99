package io.unidatum.exchange.client.journal;

import java.util.List;

/**
 * The status of a {@link JournalReader}.
 *
 * @param connected true if at least one feed is being read and its archive is alive.
 * @param confirmed true if the last check found that the reader reads the leader's history.
 * @param live true if the frames come live from the leader, and no replay is needed.
 * @param memberIds members that are being read from, empty if none.
 * @param lastFrameTime cluster time of the last frame delivered, ns; 0 if none.
 * @param lagBytes how far the reader is behind what its members have recorded, in bytes; -1 if not known.
 * @param fault the fault that stopped the reader; null if there is none.
 * @param problem a human-readable reason that nothing is being read; empty while healthy.
 */
public record JournalReaderStatus(
        boolean connected,
        boolean confirmed,
        boolean live,
        List<Integer> memberIds,
        JournalPoint point,
        long lastFrameTime,
        long lagBytes,
        JournalFault fault,
        String problem) {}
