package io.unidatum.exchange.cli.memory;

import io.unidatum.exchange.cli.running.Health;
import io.unidatum.exchange.node.service.CapacityFacts;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.runtime.Daemons;
import io.unidatum.exchange.runtime.health.HealthStatus;
import io.unidatum.exchange.runtime.heap.HeapMonitor;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Compares the heap of this process with the exchange's capacity, at start and whenever the capacity changes. It reads
 * the nodes' health, so the warning does not depend on loading a state that may not fit. The check never stops the
 * process, because actual usage may be far below the limits, and the exchange must be running before an operator can
 * lower them.
 */
public final class HeapCheck {
    private static final long FIRST_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(10);

    private final HeapMonitor monitor;
    private final HeapModel model;
    private final List<MemberEndpoints> members;

    private HeapCheck(final HeapMonitor monitor, final HeapModel model, final List<MemberEndpoints> members) {
        this.monitor = monitor;
        this.model = model;
        this.members = members;
    }

    /** Starts a check that runs until the monitor is closed. */
    public static HeapCheck start(
            final HeapMonitor monitor, final HeapModel model, final List<MemberEndpoints> members) {
        monitor.describe(CapacityProfile.ofProcess().name(), model);
        final HeapCheck check = new HeapCheck(monitor, model, members);
        Daemons.start("heap-check", check::run);
        return check;
    }

    /** Checks the heap against a capacity. May be called from any thread. */
    public void onCapacity(final CapacityFacts facts) {
        monitor.require(model.neededBytes(facts));
    }

    /** Every process asks periodically, and any node that takes part in the cluster knows the capacity. */
    private List<ProcessReport> askUntilOneIsUp() {
        final List<ProcessReport> reports = new ArrayList<>();
        for (final MemberEndpoints member : members) {
            final ProcessReport report =
                    ProcessReport.of("node-" + member.memberId(), member.status(), Health.of(member.status()));
            reports.add(report);
            if (report.health().status() == HealthStatus.UP) {
                break;
            }
        }
        return reports;
    }

    private void run() {
        long intervalNs = FIRST_INTERVAL_NS;
        while (HeapMonitor.ofProcess().equals(Optional.of(monitor))) {
            ProcessReport.latestCapacity(askUntilOneIsUp()).ifPresent(this::onCapacity);
            LockSupport.parkNanos(intervalNs);
            intervalNs = Math.min(INTERVAL_NS, intervalNs + FIRST_INTERVAL_NS);
        }
    }
}
