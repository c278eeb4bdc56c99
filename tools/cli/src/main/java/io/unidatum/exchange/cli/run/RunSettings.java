package io.unidatum.exchange.cli.run;

import io.unidatum.exchange.cli.settings.DataSettings;
import io.unidatum.exchange.cli.settings.SettingGroup;
import io.unidatum.exchange.runtime.settings.Setting;
import java.nio.file.Path;
import java.util.Optional;

/** The process supervision settings of {@code run}. Do not modify them after parsing. */
public final class RunSettings extends SettingGroup {
    @Setting(name = "RESTART", text = "Whether `run` restarts processes that have died")
    public boolean restart = true;

    @Setting(
            name = "RESTART_BACKOFF_S",
            text = "How long `run` waits before a restart; doubles each time the process dies")
    public int restartBackoffSeconds = 3;

    @Setting(name = "RESTART_MAX_BACKOFF_S", text = "Maximum time that `run` waits before a restart")
    public int restartMaxBackoffSeconds = 60;

    @Setting(
            name = "START_TIMEOUT_S",
            text = "How long `run` waits for progress at start-up before it gives up; `up` and `prod` wait 300 by "
                    + "default")
    public int startTimeoutSeconds = 120;

    @Setting(name = "STOP_TIMEOUT_S", text = "How long `run` waits for a process to stop before it kills it")
    public int stopTimeoutSeconds = 10;

    @Setting(
            name = "BULK_IMPORT",
            text = "For drills: `run` leaves a new development exchange at encoding version 3, which needs no "
                    + "signatures, so that accounts can be created in bulk. It serves after `exchange upgrade`")
    public boolean bulkImport;

    @Setting(
            name = "LOG_MEGABYTES",
            label = "MB",
            text = "Size at which `run` rotates a log file; it keeps one older file")
    private int logMegabytes = 20;

    @Setting(
            name = "PROCESS_WRAPPER",
            text = "For drills: a program through which `run` starts each process. Its arguments are the process's "
                    + "name and command, which it must execute (exec), for example in a network namespace")
    private Path processWrapper;

    /** The program through which processes are started; empty if they are started directly. */
    public Optional<Path> processWrapper(final DataSettings data) {
        return Optional.ofNullable(processWrapper).map(data::resolve);
    }

    /** Size at which a log file is rotated. */
    public long logBytes() {
        return logMegabytes * 1024L * 1024L;
    }
}
