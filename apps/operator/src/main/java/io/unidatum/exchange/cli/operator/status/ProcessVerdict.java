package io.unidatum.exchange.cli.operator.status;

import io.unidatum.exchange.cli.running.Health;
import io.unidatum.exchange.runtime.health.HealthStatus;
import io.unidatum.exchange.runtime.health.HealthSummary;
import io.unidatum.exchange.runtime.health.NodeHealth;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Decides whether a process's health allows the exchange to be called healthy. Stateless. */
final class ProcessVerdict {
    private ProcessVerdict() {}

    /** Returns whether a process handles requests, although it may have a {@link #problem}. */
    static boolean isServing(final Health.Response response) {
        return response.ok() && !response.summary().isStarved();
    }

    /** Returns the problem of a process that reports its own health. HTTP 200 alone says only that it serves. */
    static Optional<String> problem(final String name, final Health.Response response) {
        final HealthSummary health = response.summary();
        if (response.code() == 0) {
            return Optional.of(name + " does not answer");
        }
        if (health.isStarved()) {
            return Optional.of(name + " is out of heap");
        }
        if (!isServing(response) || !isUp(response)) {
            return Optional.of(name + " is " + (health.status().isEmpty() ? "in an unknown state" : health.status()));
        }
        final NodeHealth.Disk disk = response.node().disk();
        if (disk.damaged()) {
            return Optional.of(name + " has a damaged file");
        }
        return disk.snapshotMismatches() > 0
                ? Optional.of(name + " has a snapshot that differs from another node's")
                : Optional.empty();
    }

    /** A gateway also calls the exchange degraded if operators have merely closed all markets. */
    static boolean isUp(final Health.Response response) {
        final String status = response.summary().status();
        final boolean isOnlyClosed = isClosed(response)
                && response.components()
                        .map(GatewayFindings::of)
                        .filter(List::isEmpty)
                        .isPresent();
        return status.equals(HealthStatus.UP.name()) || status.equals("healthy") || isOnlyClosed;
    }

    /** Returns whether a gateway reports that no market is open. */
    static boolean isClosed(final Health.Response response) {
        return Set.of("MARKETS_HALTED", "NO_MARKET_LISTED").contains(response.text("code"));
    }
}
