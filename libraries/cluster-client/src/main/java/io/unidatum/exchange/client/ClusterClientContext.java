package io.unidatum.exchange.client;

import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.runtime.Ed25519Key;
import io.unidatum.exchange.runtime.IdleStrategies;
import io.unidatum.exchange.runtime.settings.Checks;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.agrona.BitUtil;

/** Configuration for a {@link ClusterClient}. Not thread safe; do not modify it after launch. */
public final class ClusterClientContext {
    private static final int MAX_WINDOW = 1 << 16;

    public List<MemberEndpoints> members;

    /** The key that identifies this process to the cluster. */
    public Ed25519Key key;

    /**
     * The media driver, or null if only its directory is known. The client may run on the driver's thread, which saves
     * a thread hand-off per response. Close the driver after the client.
     */
    public ClientDriver driver;

    /** The directory of the media driver to use; by default that of {@link #driver}. */
    public String aeronDirectoryName;

    /** The local host name or address to which members send responses. */
    public String egressHost = "127.0.0.1";

    public String threadName = "cluster-client";

    /** The idle strategy to use if the client runs on its own thread. */
    public IdleStrategies idle = IdleStrategies.ADAPTIVE;

    /** Maximum number of in-flight commands, up to 65,536. Rounded up to a power of two. */
    public int windowSize = 4096;

    /**
     * Whether to number commands and send them in groups, once the cluster's encoding version allows it. They then take
     * effect in the order of submission, whatever is resent. The key must have the gateway role.
     */
    public boolean numbersCommands;

    /** Timeout for one attempt to open a session. */
    public long connectTimeoutNs = TimeUnit.SECONDS.toNanos(3);

    /** Time to wait for a new leader before opening a new session. */
    public long newLeaderTimeoutNs = TimeUnit.SECONDS.toNanos(3);

    /**
     * Time without any response after which unsent commands fail before their own deadlines. This lets callers fail
     * fast while the cluster is unreachable. 0 disables it.
     */
    public long unsentTimeoutNs;

    /**
     * Time without any response after which the client reports that it is disconnected; must exceed 1 s. The session is
     * reopened after a further {@link #newLeaderTimeoutNs}.
     */
    public long silenceTimeoutNs = TimeUnit.SECONDS.toNanos(2);

    /** Time to wait for a response before resending a command. Doubles on each resend, up to eight times this value. */
    public long resendIntervalNs = TimeUnit.SECONDS.toNanos(1);

    public LeaderListener leaderListener = (leadershipTermId, leaderMemberId) -> {};

    void conclude() {
        if (aeronDirectoryName == null && driver != null) {
            aeronDirectoryName = driver.aeronDirectoryName();
        }
        Objects.requireNonNull(members, "members");
        Objects.requireNonNull(key, "key");
        Objects.requireNonNull(aeronDirectoryName, "aeronDirectoryName");
        Checks.check(!members.isEmpty(), "a cluster has at least one member");
        Checks.check(
                windowSize >= 1 && windowSize <= MAX_WINDOW,
                "window size must be 1 to " + MAX_WINDOW + ": " + windowSize);
        windowSize = Math.max(2, BitUtil.findNextPositivePowerOfTwo(windowSize));
        Checks.check(
                connectTimeoutNs > 0 && newLeaderTimeoutNs > 0 && resendIntervalNs > 0,
                "timeouts and the resend interval must be above 0");
        Checks.check(
                silenceTimeoutNs > TimeUnit.SECONDS.toNanos(1),
                "silence timeout must be above 1 s: " + silenceTimeoutNs);
    }
}
