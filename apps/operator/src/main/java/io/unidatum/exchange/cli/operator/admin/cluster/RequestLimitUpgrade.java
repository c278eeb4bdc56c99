package io.unidatum.exchange.cli.operator.admin.cluster;

import io.unidatum.exchange.cli.operator.admin.action.ClusterCapacity;
import io.unidatum.exchange.node.service.CapacityFacts;
import io.unidatum.exchange.protocol.Capacity;
import io.unidatum.exchange.protocol.Resource;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Replaces an earlier default limit on remembered requests with the higher one that encoding version 14 allows. */
final class RequestLimitUpgrade {
    /** Any other limit was chosen by an operator. */
    private static final Set<Long> EARLIER_DEFAULTS = Set.of(400_000L, Capacity.INITIAL.requests());

    private RequestLimitUpgrade() {}

    /**
     * Raises the limit if every node has the heap for it.
     *
     * @param setter sends the changed limits to the cluster.
     * @return what to tell the operator; empty if the exchange has no earlier default.
     */
    static Optional<String> run(final ClusterCapacity present, final Consumer<Capacity> setter) {
        final CapacityFacts before = present.facts();
        if (!before.isLimited() || !EARLIER_DEFAULTS.contains(before.limits().requests())) {
            return Optional.empty();
        }
        final long limit = present.profile().limits().requests();
        final CapacityFacts after = before.withLimits(before.limits().with(Resource.REQUESTS, limit));
        final String problems = present.nodes().stream()
                .filter(node -> !node.canHold(after))
                .map(node -> node.name() + " " + node.problem(after))
                .collect(Collectors.joining("; "));
        if (!problems.isEmpty()) {
            return Optional.of("Warning: the limit on remembered requests stays at "
                    + before.limits().requests() + ", which can slow signed orders: " + problems
                    + ". Correct this, and run 'exchange admin capacity --requests " + limit + "'");
        }
        setter.accept(Capacity.NONE.with(Resource.REQUESTS, limit));
        return Optional.of("The limit on remembered requests is raised to " + limit);
    }
}
