package io.unidatum.exchange.cli.serving;

import io.unidatum.exchange.cli.running.Health;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.runtime.health.UpgradeWindow;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a process from running beside nodes that are outside the {@link UpgradeWindow}.
 *
 * <p>One old node is enough to prevent the start. A silent node may be old too, so it is asked again until it responds.
 * A running process stops only if a majority of the nodes are old. Otherwise one forgotten host that is switched on
 * could stop the whole exchange. Not thread safe.
 */
final class OldNodeWatch {
    private static final Logger LOG = LoggerFactory.getLogger(OldNodeWatch.class);

    private final int memberCount;
    private final Set<String> logged = new HashSet<>();

    /** The status endpoints of the nodes that were silent or too old when they were last asked. */
    private List<String> unsettled;

    OldNodeWatch(final List<MemberEndpoints> members) {
        memberCount = members.size();
        unsettled = members.stream().map(MemberEndpoints::status).toList();
    }

    /** Asks the nodes, and returns the reason why the process must not start, if there is one. */
    Optional<String> reasonNotToStart() {
        return ask().stream().findFirst();
    }

    /** Asks the unsettled nodes again, and returns the reason why the process must stop, if there is one. */
    Optional<String> reasonToStop() {
        final List<String> refusals = ask();
        if (refusals.size() > memberCount / 2) {
            return Optional.of(refusals.get(0));
        }
        for (final String refusal : refusals) {
            if (!logged.contains(refusal)) {
                LOG.error("state=mixed-cluster reason=\"{}\"", refusal);
            }
        }
        logged.clear();
        logged.addAll(refusals);
        return Optional.empty();
    }

    /** Whether every node has responded, and none is too old. */
    boolean isSettled() {
        return unsettled.isEmpty();
    }

    /** Asks all nodes at once, so that silent ones cost a single timeout. */
    private List<String> ask() {
        final List<CompletableFuture<Health.Response>> responses =
                unsettled.stream().map(Health::ofAsyncPatiently).toList();
        final List<String> refusals = new ArrayList<>();
        final List<String> remaining = new ArrayList<>();
        for (int i = 0; i < responses.size(); i++) {
            final String endpoint = unsettled.get(i);
            final Health.Response response = responses.get(i).join();
            final Optional<String> refusal = UpgradeWindow.refusal(endpoint, response.node());
            refusal.ifPresent(refusals::add);
            if (refusal.isPresent() || response.code() == 0) {
                remaining.add(endpoint);
            }
        }
        unsettled = remaining;
        return refusals;
    }
}
