package io.unidatum.exchange.drills.alarm;

import io.unidatum.exchange.drills.fault.Wipe;
import java.time.Duration;

/** The alert case for a node whose state differs. Only a defect causes that, so a debugger changes the state. */
final class SnapshotCases {
    private static final String STATE_MACHINE = "exchange";
    private static final String LIFECYCLE = "io.unidatum.exchange.engine.state.trading.Lifecycle";

    /** Snapshots hold this flag. Only a general halt reads it, so the nodes' journals stay equal. */
    private static final String FLAG = "keepsStatus";

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private String node;

    private SnapshotCases() {}

    static AlarmCase differingState() {
        final SnapshotCases follower = new SnapshotCases();
        return AlarmCase.when("a flag in a follower's markets changes", follower::changeState, "SnapshotsDiffer")
                .follow("the node in the minority reports 2", target -> target.prometheus()
                        .awaitResult("count(exchange_node_snapshot_mismatches == 2) == 1"))
                .follow("replace that node", follower::replace);
    }

    private void changeState(final AlarmTestExchange target) throws Exception {
        node = target.follower();
        target.restart(node, DebuggedThread.DEBUGGABLE);
        target.exchange().cluster().awaitWhole(TIMEOUT);
        final DebuggedThread thread =
                DebuggedThread.attach(target.exchange().processes().pid(node), STATE_MACHINE);
        try {
            thread.setInAllInstances(LIFECYCLE, FLAG);
        } finally {
            thread.detach();
        }
    }

    private void replace(final AlarmTestExchange target) {
        target.exchange().processes().addSettings(node, DebuggedThread.NOT_DEBUGGABLE);
        target.begin(new Wipe(target.exchange(), "the minority", node, target.dataOf(node)));
        target.heal();
        target.exchange().cluster().awaitWhole(TIMEOUT);
    }
}
