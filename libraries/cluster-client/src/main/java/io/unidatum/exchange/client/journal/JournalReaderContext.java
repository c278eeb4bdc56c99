package io.unidatum.exchange.client.journal;

import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.runtime.settings.Checks;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/** Configuration for a {@link JournalReader}. Not thread safe; do not modify it after creating the reader. */
public final class JournalReaderContext {
    /** The members whose archives may be read, in order of preference. */
    public List<MemberEndpoints> members;

    /** The directory of the media driver to use. */
    public String aeronDirectoryName;

    /** The local host name or address to which archives send responses and replays. */
    public String replayHost = "127.0.0.1";

    /** The point already processed. Reading starts with the next event. */
    public JournalPoint startAfter = JournalPoint.START;

    public JournalHandler handler;

    /** Number of members to read from concurrently, 1 or 2. With two, a node failure causes no delay. */
    public int feeds = 1;

    /** Whether to take frames live from the leader, and to replay only what it has not sent. */
    public boolean live;

    /** Learns the commit time of each live frame. */
    public CommitListener commitListener = (lastSequence, commitTimeNs) -> {};

    /** A duty cycle reads frames from each feed until they hold this many events. One frame can hold hundreds. */
    public int eventLimit = 256;

    /** Timeout for connecting to a member's archive, and for each of its responses. */
    public long connectTimeoutNs = TimeUnit.SECONDS.toNanos(3);

    /** Time without a response to position requests after which a member is considered dead. */
    public long silenceTimeoutNs = TimeUnit.SECONDS.toNanos(2);

    /**
     * Whether to wait for an absent member, which may still retain the start point, when the others are trimmed past
     * it. A reader that can continue from a snapshot need not wait.
     */
    boolean awaitsAbsentMembers = true;

    void conclude() {
        Objects.requireNonNull(members, "members");
        Objects.requireNonNull(aeronDirectoryName, "aeronDirectoryName");
        Objects.requireNonNull(handler, "handler");
        Objects.requireNonNull(startAfter, "startAfter");
        Checks.check(!members.isEmpty(), "a cluster has at least one member");
        Checks.check(feeds == 1 || feeds == 2, "a reader has 1 or 2 feeds: " + feeds);
        Checks.check(
                eventLimit >= 1 && connectTimeoutNs > 0 && silenceTimeoutNs > 0, "limits and timeouts must be above 0");
    }
}
