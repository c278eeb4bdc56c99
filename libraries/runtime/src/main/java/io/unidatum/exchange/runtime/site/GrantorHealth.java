package io.unidatum.exchange.runtime.site;

import java.util.Map;
import java.util.Objects;

/**
 * The lease fields in the health of a witness or a standby.
 *
 * @param sites the epoch of each enrolled site.
 * @param lastGrantMs the time of the last grant, in ms since 1970. It survives a restart, and is 0 before the first
 *     grant.
 * @param grantedAgoMs the minimum time since the last grant.
 */
public record GrantorHealth(LeaseGrantor.State leases, Map<String, Long> sites, long lastGrantMs, long grantedAgoMs) {
    public GrantorHealth {
        sites = Objects.requireNonNullElse(sites, Map.of());
    }

    public boolean isUnused() {
        return leases == LeaseGrantor.State.UNUSED;
    }
}
