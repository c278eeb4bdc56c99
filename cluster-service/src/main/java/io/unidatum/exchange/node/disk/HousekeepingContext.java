package io.unidatum.exchange.node.disk;

import io.unidatum.exchange.runtime.Ed25519Key;
import io.unidatum.exchange.runtime.settings.Setting;

/**
 * Settings for snapshots, trimming and disk usage. Not thread safe.
 *
 * <p>Times are in nanoseconds, lengths in bytes.
 */
public final class HousekeepingContext {
    @Setting(
            name = "SNAPSHOT_INTERVAL_S",
            scale = Setting.S_IN_NS,
            min = 0,
            text = "Age of the last snapshot at which the leader requests a new one; 0 = never. Older snapshots, log "
                    + "and journal are then trimmed")
    public long snapshotIntervalNs = 3_600 * Setting.S_IN_NS;

    @Setting(
            name = "SNAPSHOT_LOG_MB",
            scale = Setting.MB_IN_BYTES,
            min = 0,
            text = "Growth of the log since the last snapshot at which the leader requests a new one; 0 = never")
    public long snapshotLogBytes = 512 * Setting.MB_IN_BYTES;

    @Setting(
            name = "SNAPSHOT_JOURNAL_MB",
            scale = Setting.MB_IN_BYTES,
            min = 0,
            text = "Growth of the event journal since the last snapshot at which the leader requests a new one; "
                    + "0 = never. It bounds the replay after a crash. If the last snapshot is over half this size, "
                    + "twice its size applies")
    public long snapshotJournalBytes = 128 * Setting.MB_IN_BYTES;

    @Setting(
            name = "SNAPSHOT_ON_STOP_S",
            scale = Setting.S_IN_NS,
            min = 0,
            text = "How long a stopping node goes on serving while it writes the snapshot for its restart; 0 = it "
                    + "requests none. Keep it well below the time after which the process is killed. With `run`, the "
                    + "default is 3 s less than STOP_TIMEOUT_S")
    public long snapshotOnStopNs = 15 * Setting.S_IN_NS;

    @Setting(
            name = "NODE_DISK_LIMIT_MB",
            scale = Setting.MB_IN_BYTES,
            min = 0,
            text = "Disk space for this node's log, journal and snapshots; 0 = the whole disk. At 90 % the node "
                    + "reports a full disk, below 80 % it withdraws the report")
    public long diskLimitBytes;

    /** How often the node checks its disk, its snapshots and what can be trimmed. */
    public long intervalNs = 5 * Setting.S_IN_NS;

    /** The pause between two full scans of the recordings for damage. */
    public long scrubPauseNs = 86_400 * Setting.S_IN_NS;

    /** The time that a node may be inactive in the cluster before it checks whether it can still catch up. */
    public long inactiveTimeoutNs = 15 * Setting.S_IN_NS;

    /** The key, with the node role, that authenticates disk space reports; null disables the reports. */
    public Ed25519Key key;
}
