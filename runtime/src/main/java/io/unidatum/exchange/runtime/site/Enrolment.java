package io.unidatum.exchange.runtime.site;

import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;

/**
 * Decides whether a site that a grantor does not know has shown that it was never revoked. A new grantor cannot tell a
 * first installation from the loss of its own disk, so it needs one of two proofs:
 *
 * <ul>
 *   <li>A majority of the site's standbys has granted it a lease since this process started. The holder says so by
 *       returning this process's challenge. A take-over revokes such a majority before it revokes the witness.
 *   <li>Every node of the site is waiting with an empty folder, so there is no exchange to revive.
 * </ul>
 *
 * <p>Not thread safe.
 */
final class Enrolment {
    private final String challenge = UUID.randomUUID().toString();
    private final Map<Integer, EmptyNode> emptyNodes = new HashMap<>();

    private record EmptyNode(String site, long askedNs) {}

    String challenge() {
        return challenge;
    }

    boolean isConfirmedByStandbys(final LeaseRequest request) {
        return challenge.equals(request.challenge());
    }

    /** Notes the request, and returns whether all nodes of its site have just reported an empty folder. */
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
                        && nowNs - node.askedNs < SiteLease.LENGTH.toNanos());
    }
}
