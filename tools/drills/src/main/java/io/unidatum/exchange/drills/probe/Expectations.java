package io.unidatum.exchange.drills.probe;

import io.unidatum.exchange.driver.RestResponse;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Records what a client was told about its operations, to check that each took effect exactly as told. Thread safe. */
final class Expectations {
    private final Set<String> sent = new HashSet<>();
    private final Set<String> acknowledged = new HashSet<>();
    private final Set<String> refused = new HashSet<>();

    /** Expects each of the given operations exactly once. */
    static Expectations of(final Collection<String> ids) {
        final Expectations expectations = new Expectations();
        expectations.sent.addAll(ids);
        expectations.acknowledged.addAll(ids);
        return expectations;
    }

    /** Until a response arrives, the operation may take effect once or not at all. */
    synchronized void onSent(final String id) {
        sent.add(id);
    }

    synchronized void onAcknowledged(final String id) {
        acknowledged.add(id);
    }

    synchronized void onRefused(final String id) {
        refused.add(id);
    }

    /** Records the final response to a REST request, and throws unless it reports success. */
    void onResponse(final String id, final RestResponse response) {
        if (response.status() / 100 != 2) {
            onRefused(id);
            throw new IllegalStateException(response.toString());
        }
        onAcknowledged(id);
    }

    synchronized boolean isAcknowledged(final String id) {
        return acknowledged.contains(id);
    }

    synchronized boolean hasResponse(final String id) {
        return acknowledged.contains(id) || refused.contains(id);
    }

    synchronized long withoutResponse() {
        return sent.stream().filter(id -> !hasResponse(id)).count();
    }

    /** Returns the violations, given an operation's id for each effect that was found. */
    synchronized List<String> violations(final Collection<String> effects) {
        final Map<String, Integer> counts = new TreeMap<>();
        acknowledged.forEach(id -> counts.put(id, 0));
        effects.forEach(id -> counts.merge(id, 1, Integer::sum));
        final List<String> violations = new ArrayList<>();
        counts.forEach((id, count) -> {
            if (count == 0) {
                violations.add(id + " is lost");
            } else if (count > 1) {
                violations.add(id + " occurs " + count + " times");
            } else if (refused.contains(id)) {
                violations.add(id + " was refused, but took effect");
            } else if (!sent.contains(id)) {
                violations.add(id + " is unexpected");
            }
        });
        return violations;
    }
}
