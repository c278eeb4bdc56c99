package io.unidatum.exchange.client.journal;

import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.runtime.settings.Checks;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/** Configuration for loading a {@link StateImage}. Not thread safe. */
public final class StateImageContext {
    /** The members whose archives may be read. */
    public List<MemberEndpoints> members;

    /** The directory of the media driver to use. */
    public String aeronDirectoryName;

    /** The local host name or address to which archives send responses and replays. */
    public String replayHost = "127.0.0.1";

    /** Timeout for a response or a stalled replay, after which the next member is tried. */
    public long timeoutNs = TimeUnit.SECONDS.toNanos(5);

    void conclude() {
        Objects.requireNonNull(members, "members");
        Objects.requireNonNull(aeronDirectoryName, "aeronDirectoryName");
        Checks.check(!members.isEmpty() && timeoutNs > 0, "needs at least one member and a timeout above 0");
    }
}
