package io.unidatum.exchange.cli.operator.admin.cluster;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.running.Health;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.runtime.health.NodeHealth;
import io.unidatum.exchange.runtime.health.UpgradeWindow;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Prevents an operator from enabling an encoding version that a node does not support, which would stop that node. */
public final class KnownVersions {
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long PARK_NS = TimeUnit.MILLISECONDS.toNanos(200);

    private KnownVersions() {}

    /**
     * Checks that every node supports the version.
     *
     * @return the version that is in use; 0 if no node reports one yet.
     * @throws UserError if a node does not respond, does not support it, or is outside the {@link UpgradeWindow}.
     */
    public static int require(final List<MemberEndpoints> members, final int version) {
        int current = 0;
        for (final MemberEndpoints member : members) {
            final NodeHealth health = fetchHealth(member).node();
            UpgradeWindow.refusal(member.status(), health).ifPresent(refusal -> {
                throw new UserError(refusal);
            });
            final Integer known = health.knownEncodingVersion();
            if (known == null) {
                throw new UserError("node " + member.memberId() + " (" + member.status() + ") does not say which"
                        + " encoding versions it knows: start it, on a build that knows version " + version
                        + ", then try again");
            }
            if (known < version) {
                throw new UserError("node " + member.memberId() + " runs build " + health.version()
                        + ", which knows encoding versions 1 to " + known + ": upgrade it first");
            }
            current = Math.max(current, Objects.requireNonNullElse(health.encodingVersion(), 0));
        }
        return current;
    }

    /** Fetches a node's health, retrying until the timeout because a busy node may be slow to respond. */
    private static Health.Response fetchHealth(final MemberEndpoints member) {
        final long deadlineNs = System.nanoTime() + TIMEOUT_NS;
        Health.Response health = Health.of(member.status());
        while (health.code() == 0 && System.nanoTime() - deadlineNs < 0) {
            LockSupport.parkNanos(PARK_NS);
            health = Health.of(member.status());
        }
        return health;
    }
}
