package io.unidatum.exchange.runtime.site;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;

/**
 * Decides whether a site unknown to a grantor has proved that it was never revoked. A new grantor cannot distinguish a
 * first installation from the loss of its own disk, so it needs one of three proofs:
 *
 * <ul>
 *   <li>A majority of the site's standbys has granted it a lease since this process started. The holder confirms this
 *       by returning this process's challenge. A take-over revokes such a majority before it revokes the witness.
 *   <li>Every node of the site is waiting with an empty data directory, so there is no exchange to revive.
 *   <li>The operator has just vouched for it. That admits one site and then lapses, so it cannot admit a revoked site
 *       that returns later.
 * </ul>
 *
 * <p>Not thread safe.
 */
final class Enrolment {
    static final Duration PERMIT_LENGTH = Duration.ofMinutes(10);

    private final String challenge = UUID.randomUUID().toString();
    private final Map<Integer, EmptyNode> emptyNodes = new HashMap<>();
    private boolean hasPermit;
    private long permittedNs;

    private record EmptyNode(String site, long requestedNs) {}

    String challenge() {
        return challenge;
    }

    boolean isConfirmedByStandbys(final LeaseRequest request) {
        return challenge.equals(request.challenge());
    }

    void permitOneSite(final long nowNs) {
        hasPermit = true;
        permittedNs = nowNs;
    }

    boolean isPermitted(final long nowNs) {
        return hasPermit && nowNs - permittedNs < PERMIT_LENGTH.toNanos();
    }

    void onEnrolled() {
        hasPermit = false;
    }

    /**
     * Records the request, and returns whether all nodes of its site have recently reported an empty data directory.
     */
    boolean completesNewExchange(final LeaseRequest request) {
        if (request.emptyMember() == LeaseHolder.NOT_EMPTY) {
            return false;
        }
        final long nowNs = System.nanoTime();
        emptyNodes.put(request.emptyMember(), new EmptyNode(request.site(), nowNs));
        return IntStream.range(0, request.memberCount())
                .mapToObj(emptyNodes::get)
                .allMatch(node -> node != null
                        && node.site.equals(request.site())
                        && nowNs - node.requestedNs < SiteLease.LENGTH.toNanos());
    }
}
