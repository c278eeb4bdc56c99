package io.unidatum.exchange.cli.operator.admin.action;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.running.Health;
import io.unidatum.exchange.client.ClusterClientStatus;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.runtime.health.NodeHealth;
import io.unidatum.exchange.runtime.health.UpgradeWindow;
import java.util.List;

/** Keeps operators' commands from an exchange whose data awaits its upgrade. Stateless. */
final class VersionInUse {
    private VersionInUse() {}

    /**
     * Refuses if the leader reports a version that is not served. An unreachable status port must not prevent a halt or
     * a kill switch, so only a definite report refuses.
     */
    static void requireServed(final List<MemberEndpoints> members, final ClusterClientStatus session) {
        final String endpoint = members.get(session.leaderMemberId()).status();
        final NodeHealth leader = Health.ofPatiently(endpoint).node();
        // The report may be older than a switch that the session has already seen.
        if (leader.encodingVersion() != null
                && leader.encodingVersion() < EncodingVersions.MIN_SERVED
                && ClusterCapacity.read(members, session.lastSequence()).encodingVersion()
                        < EncodingVersions.MIN_SERVED) {
            throw new UserError(UpgradeWindow.AWAITS_UPGRADE);
        }
    }
}
