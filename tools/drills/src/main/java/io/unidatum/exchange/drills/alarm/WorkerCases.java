package io.unidatum.exchange.drills.alarm;

import com.sun.jdi.connect.IllegalConnectorArgumentsException;
import io.unidatum.exchange.drills.fault.Stutter;
import java.io.IOException;
import java.time.Duration;

/** Alert cases for stuck threads. Every call has a deadline, so a debugger is used to suspend the thread. */
final class WorkerCases {
    private static final String LEDGER = "ledger";
    private static final String WORKER = "withdrawal-checks";
    private static final String STATE_MACHINE = "exchange";

    /**
     * The length of a stall. It exceeds the sum of the alert's threshold, its {@code for} duration and one scrape
     * interval.
     */
    private static final Duration STALL = Duration.ofSeconds(12);

    private static final Duration BETWEEN_STALLS = Duration.ofSeconds(1);
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private String process;
    private DebuggedThread thread;

    private WorkerCases() {}

    static AlarmCase stuckWorker() {
        final WorkerCases debugger = new WorkerCases();
        return AlarmCase.when("the thread that screens withdrawals is suspended", debugger::suspend, "WorkerStuck")
                .follow(
                        "`message` in its `/health` names the worker",
                        target -> target.awaitHealthField(target.exchange()::ledgerHealth, "/message", WORKER))
                .follow(
                        "restart the process",
                        target -> debugger.restart(target, "max(exchange_worker_stuck{job='ledger'}) == 0"));
    }

    /**
     * Stalls a follower's state machine thread repeatedly. The thread is resumed between stalls, because a snapshot's
     * pause is reported only after it has ended.
     */
    static AlarmCase stalledStateMachine() {
        final WorkerCases debugger = new WorkerCases();
        return AlarmCase.when(
                        "a follower's state machine stalls for " + STALL.toSeconds() + " s at a time",
                        debugger::stall,
                        "ServiceStandsStill",
                        "SnapshotPause")
                .follow("restart the node", target -> debugger.restart(target, "sum(exchange_node_up) == 3"));
    }

    private void suspend(final AlarmTestExchange target) throws IOException, IllegalConnectorArgumentsException {
        process = LEDGER;
        target.restart(process, DebuggedThread.DEBUGGABLE);
        target.awaitHealthField(target.exchange()::ledgerHealth, "/networks/pausedAssets", "0");
        thread = DebuggedThread.attach(target.exchange().processes().pid(process), WORKER);
        thread.freeze(true);
    }

    private void stall(final AlarmTestExchange target) throws IOException, IllegalConnectorArgumentsException {
        process = target.follower();
        target.restart(process, DebuggedThread.DEBUGGABLE);
        target.exchange().cluster().awaitWhole(TIMEOUT);
        thread = DebuggedThread.attach(target.exchange().processes().pid(process), STATE_MACHINE);
        target.begin(new Stutter("the state machine of " + process, () -> thread::freeze, STALL, BETWEEN_STALLS));
    }

    /** Also waits for a query that shows the recovery, because the absence of metrics alone would end an alert. */
    private void restart(final AlarmTestExchange target, final String recoveryQuery) {
        target.heal();
        if (thread != null) {
            thread.detach();
        }
        target.restart(process, DebuggedThread.NOT_DEBUGGABLE);
        target.prometheus().awaitResult(recoveryQuery);
    }
}
