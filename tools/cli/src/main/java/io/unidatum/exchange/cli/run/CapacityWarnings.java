package io.unidatum.exchange.cli.run;

import io.unidatum.exchange.cli.memory.ProcessReport;
import io.unidatum.exchange.node.service.CapacityFacts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Builds console warnings for processes whose heap could be exhausted under load. The user of {@code run} does not see
 * the processes' logs.
 */
final class CapacityWarnings {
    private CapacityWarnings() {}

    /** Returns the lines to print. Processes that do not respond are left to the health check. */
    static List<String> of(final List<ProcessReport> nodes, final List<ProcessReport> readers) {
        final Optional<CapacityFacts> reported = ProcessReport.latestCapacity(nodes);
        if (reported.isEmpty()) {
            return List.of();
        }
        final CapacityFacts facts = reported.get();
        final List<String> lines = new ArrayList<>();
        Stream.concat(nodes.stream(), readers.stream())
                .filter(process -> process.isHeapKnown() && !process.canHold(facts))
                .forEach(process -> lines.add("Warning: " + process.name() + " has a heap of " + process.maxMb()
                        + " MiB, but " + process.problem(facts) + ": see 'exchange admin capacity'"));
        return lines;
    }
}
