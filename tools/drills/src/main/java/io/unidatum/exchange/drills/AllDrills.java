package io.unidatum.exchange.drills;

import io.unidatum.exchange.runtime.task.Task;
import io.unidatum.exchange.runtime.verdict.DrillConsole;
import io.unidatum.exchange.runtime.verdict.DrillOutcome;
import java.util.ArrayList;
import java.util.List;

/** Runs drills one after the other in this process, and sums up their outcomes. */
final class AllDrills {
    private AllDrills() {}

    static DrillOutcome run(final List<Task> drills, final DrillConsole console) {
        final List<PartResult.Status> statuses = new ArrayList<>();
        final List<String> rows = new ArrayList<>();
        for (final Task drill : drills) {
            final PartResult.Status status = run(drill, console);
            statuses.add(status);
            rows.add("%-9s%s".formatted(status.label(), drill.name()));
        }
        console.plain("");
        rows.forEach(console::plain);
        return Summary.printParts(statuses, console);
    }

    private static PartResult.Status run(final Task drill, final DrillConsole console) {
        try {
            return PartResult.Status.ofExitCode(drill.program().run(List.of()));
        } catch (final Exception ex) {
            console.plain("drill " + drill.name() + " could not be completed: " + ex);
            return PartResult.Status.UNKNOWN;
        }
    }
}
