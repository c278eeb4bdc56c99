package io.unidatum.exchange.node.disk;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.unidatum.exchange.node.membership.LocalMember;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.runtime.health.HealthJson;
import io.unidatum.exchange.runtime.health.HealthStatus;
import io.unidatum.exchange.runtime.health.NodeHealth;
import io.unidatum.exchange.runtime.http.BoundedHttpClient;
import io.unidatum.exchange.runtime.http.HttpCall;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Queries the other members' health endpoints. Blocks for up to one second per member. Not thread safe. */
final class PeerHealth {
    private static final Duration TIMEOUT = Duration.ofSeconds(1);
    private static final int MAX_RESPONSE_BYTES = 1024 * 1024;

    private final ObjectMapper mapper = new ObjectMapper();
    private final BoundedHttpClient client = new BoundedHttpClient(TIMEOUT, MAX_RESPONSE_BYTES);
    private final LocalMember self;

    PeerHealth(final LocalMember self) {
        this.self = self;
    }

    /** The earliest position of the log, in bytes, that another member still has; -1 if none responds. */
    long earliestLogStart() {
        long earliest = -1;
        for (final NodeHealth health : query()) {
            final long start = health.logStartOr(-1);
            if (start >= 0 && (earliest < 0 || start < earliest)) {
                earliest = start;
            }
        }
        return earliest;
    }

    /** The ids of the responding members that lack the disk space for another snapshot. */
    List<Integer> withoutSnapshotRoom() {
        final List<Integer> members = new ArrayList<>();
        for (final NodeHealth health : query()) {
            if (health.disk().lacksSnapshotRoom()) {
                members.add(health.memberId());
            }
        }
        return members;
    }

    /** Whether all other members are up and none reports a damaged file. */
    boolean areAllHealthy() {
        final long sound = query().stream()
                .filter(health -> health.status() == HealthStatus.UP)
                .filter(health -> !health.disk().damaged())
                .count();
        return sound > 0 && sound == self.members().size() - 1;
    }

    /** The health of the other members that respond. */
    List<NodeHealth> query() {
        final List<NodeHealth> responses = new ArrayList<>();
        for (final MemberEndpoints member : self.members()) {
            if (member.memberId() != self.memberId()) {
                final NodeHealth response = query(member);
                if (response != null) {
                    responses.add(response);
                }
            }
        }
        return responses;
    }

    private NodeHealth query(final MemberEndpoints member) {
        final HttpCall request = HttpCall.get("http://" + member.status() + "/health");
        try {
            return HealthJson.read(mapper.readTree(client.send(request).body()), NodeHealth.class);
        } catch (final IOException ex) {
            return null;
        }
    }
}
