package io.unidatum.exchange.node;

import io.unidatum.exchange.runtime.settings.Checks;
import io.unidatum.exchange.runtime.settings.Setting;
import io.unidatum.exchange.runtime.settings.SettingField;
import java.util.function.Predicate;

/** Settings for leader failure detection and elections. Times are in nanoseconds. */
public final class ElectionOptions {
    @Setting(
            name = "CLUSTER_HEARTBEAT_TIMEOUT_MS",
            scale = Setting.MS_IN_NS,
            text = "How long followers wait for a heartbeat before they start an election, and how long a leader "
                    + "waits for a majority before it steps down. Low values cause unnecessary elections on busy "
                    + "machines. CLUSTER_PEER_WATCH detects an exit of the leader's process without waiting for this "
                    + "timeout")
    public long leaderHeartbeatTimeoutNs = 1_000 * Setting.MS_IN_NS;

    @Setting(
            name = "CLUSTER_HEARTBEAT_INTERVAL_MS",
            scale = Setting.MS_IN_NS,
            text = "How often the leader sends a heartbeat. At most half of CLUSTER_HEARTBEAT_TIMEOUT_MS; the default "
                    + "follows it")
    public long leaderHeartbeatIntervalNs = 100 * Setting.MS_IN_NS;

    @Setting(
            name = "CLUSTER_ELECTION_TIMEOUT_MS",
            scale = Setting.MS_IN_NS,
            text = "How long a candidate waits for all votes before a majority is enough. With a dead node it always "
                    + "waits this long")
    public long electionTimeoutNs = 150 * Setting.MS_IN_NS;

    @Setting(
            name = "CLUSTER_ELECTION_STATUS_MS",
            scale = Setting.MS_IN_NS,
            text = "How often nodes exchange their state during an election. Less than "
                    + "CLUSTER_ELECTION_TIMEOUT_MS; the default follows it")
    public long electionStatusIntervalNs = 20 * Setting.MS_IN_NS;

    @Setting(
            name = "CLUSTER_STARTUP_CANVASS_MS",
            max = 20_000_000,
            scale = Setting.MS_IN_NS,
            text = "How long a starting node waits for all others before a majority is enough. At least twice "
                    + "CLUSTER_HEARTBEAT_TIMEOUT_MS; the default follows it")
    public long startupCanvassTimeoutNs = 6_000 * Setting.MS_IN_NS;

    @Setting(
            name = "CLUSTER_SESSION_TIMEOUT_MS",
            min = 1_000,
            scale = Setting.MS_IN_NS,
            text = "How long a gateway, adapter or operator may be silent before the cluster closes its session. Time "
                    + "spent on elections does not count")
    public long sessionTimeoutNs = 10_000 * Setting.MS_IN_NS;

    @Setting(
            name = "CLUSTER_HAND_OVER_MS",
            scale = Setting.MS_IN_NS,
            min = 0,
            text = "How long a stopping leader keeps sending the end of its log, so that the others can elect a new "
                    + "one at once")
    public long closeLingerNs = 1_000 * Setting.MS_IN_NS;

    @Setting(
            name = "CLUSTER_PEER_WATCH",
            text = "Whether nodes keep a TCP connection to each other's consensus port, to notice at once when a "
                    + "process ends")
    public boolean peerWatch = true;

    /** Adjusts the defaults of unspecified settings so that they are consistent with the specified ones. */
    public void adjustDefaults(final Predicate<String> isGiven) {
        if (!isGiven.test("CLUSTER_STARTUP_CANVASS_MS")) {
            startupCanvassTimeoutNs = Math.max(startupCanvassTimeoutNs, 2 * leaderHeartbeatTimeoutNs);
        }
        if (!isGiven.test("CLUSTER_HEARTBEAT_INTERVAL_MS")) {
            leaderHeartbeatIntervalNs = Math.min(leaderHeartbeatIntervalNs, half(leaderHeartbeatTimeoutNs));
        }
        if (!isGiven.test("CLUSTER_ELECTION_STATUS_MS") && electionStatusIntervalNs >= electionTimeoutNs) {
            electionStatusIntervalNs = half(electionTimeoutNs);
        }
    }

    /** Throws {@link IllegalArgumentException} if the settings conflict. */
    public void conclude() {
        SettingField.check(this);
        Checks.check(
                leaderHeartbeatTimeoutNs >= 2 * leaderHeartbeatIntervalNs,
                "CLUSTER_HEARTBEAT_TIMEOUT_MS=" + ms(leaderHeartbeatTimeoutNs)
                        + " must be at least twice CLUSTER_HEARTBEAT_INTERVAL_MS=" + ms(leaderHeartbeatIntervalNs));
        Checks.check(
                electionStatusIntervalNs < electionTimeoutNs,
                "CLUSTER_ELECTION_STATUS_MS=" + ms(electionStatusIntervalNs)
                        + " must be less than CLUSTER_ELECTION_TIMEOUT_MS=" + ms(electionTimeoutNs));
        Checks.check(
                startupCanvassTimeoutNs >= 2 * leaderHeartbeatTimeoutNs,
                "CLUSTER_STARTUP_CANVASS_MS=" + ms(startupCanvassTimeoutNs)
                        + " must be at least twice CLUSTER_HEARTBEAT_TIMEOUT_MS=" + ms(leaderHeartbeatTimeoutNs));
    }

    private static long half(final long timeNs) {
        return Math.max(Setting.MS_IN_NS, timeNs / 2);
    }

    private static long ms(final long timeNs) {
        return timeNs / Setting.MS_IN_NS;
    }
}
