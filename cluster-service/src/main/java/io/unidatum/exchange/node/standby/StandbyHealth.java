package io.unidatum.exchange.node.standby;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.unidatum.exchange.runtime.health.ComponentHealth;
import io.unidatum.exchange.runtime.health.HealthStatus;
import io.unidatum.exchange.runtime.site.GrantorHealth;

/**
 * The health of a standby at the second site.
 *
 * @param following whether it is copying from a leader of the first site.
 * @param lagMs the time since its copy of the log was last complete.
 * @param lagKnown whether the copy is known to have been complete once.
 * @param hasAllEvents whether the first site has stopped for good, and the copy provably lacks none of its events; null
 *     for a build before 0.7.0.
 * @param postgresLagMs null unless it relays to a PostgreSQL replica.
 * @param hasReplica null without a relay.
 * @param failing the number of background tasks that are failing.
 */
public record StandbyHealth(
        HealthStatus status,
        String problem,
        int memberId,
        String version,
        String role,
        boolean hasCopy,
        boolean following,
        long commitPosition,
        long lastSequence,
        long lagMs,
        boolean lagKnown,
        Boolean hasAllEvents,
        Long postgresLagMs,
        Boolean hasReplica,
        String damagedFile,
        int failing,
        @JsonUnwrapped GrantorHealth grantor)
        implements ComponentHealth {
    /** False if a node has responded instead: a promoted standby keeps its address. */
    public boolean isStandby() {
        return Standby.ROLE.equals(role);
    }

    /** Whether the standby is too old to report all that a take-over is checked with. */
    boolean isTooOld() {
        return isStandby() && hasAllEvents == null;
    }
}
