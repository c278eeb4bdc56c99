package io.aeron.archive;

import java.util.concurrent.ThreadFactory;
import org.agrona.concurrent.IdleStrategy;

/**
 * Configures a thread that records one stream, so that its writes and flushes wait for none of the archive's other
 * work. The archive must have no other recorder thread and no recording events, and its record checksum must be thread
 * safe. The archive's counters of written bytes and write times leave this stream out.
 *
 * @param streamId the stream to record on the thread.
 * @param idleStrategy used only by that thread.
 */
public record LogThreadContext(int streamId, IdleStrategy idleStrategy, ThreadFactory threadFactory) {}
