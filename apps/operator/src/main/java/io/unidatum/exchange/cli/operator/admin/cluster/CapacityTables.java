package io.unidatum.exchange.cli.operator.admin.cluster;

import io.unidatum.exchange.cli.memory.ProcessReport;
import io.unidatum.exchange.cli.operator.admin.action.Table;
import io.unidatum.exchange.node.service.CapacityFacts;
import io.unidatum.exchange.protocol.Resource;
import java.io.PrintWriter;
import java.util.List;

/** Prints the exchange's capacity limits and the heap sizes that they require. */
final class CapacityTables {
    private CapacityTables() {}

    static void print(final PrintWriter out, final CapacityFacts facts, final List<ProcessReport> processes) {
        final Table resources = new Table(out, "RESOURCE -16, USED 10, LIMIT 10, FULL 6");
        for (final Resource resource : Resource.values()) {
            final long used = facts.usage().get(resource);
            final long limit = facts.limits().get(resource);
            resources.row(resource.label(), used, limit, 100 * used / limit + "%");
        }
        out.println();
        final Table heaps = new Table(out, "PROCESS -16, HEAP_MB 10, NEEDED_MB 10, USED_MB 10, PROBLEM");
        for (final ProcessReport process : processes) {
            if (process.isHeapKnown()) {
                heaps.row(
                        process.name(),
                        process.maxMb(),
                        process.neededMb(facts),
                        process.liveMb(),
                        process.problem(facts));
            } else {
                heaps.row(process.name(), "-", "-", "-", process.problem(facts));
            }
        }
        if (!facts.isLimited()) {
            out.println();
            out.println("No limits are set, so NEEDED_MB covers only the present usage. To set them, run "
                    + "'exchange admin capacity --profile small', or 'server'.");
        }
        out.flush();
    }
}
