package io.unidatum.exchange.node.standby;

import io.unidatum.exchange.node.membership.TakeOver;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.runtime.JsonClient;
import io.unidatum.exchange.runtime.site.GrantorHealth;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Determines which members of the second site can take part in a take-over. The methods are read-only and blocking. */
public final class SiteSurvey {
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(2);

    /** A standby that is left out for a mere stall may be the one with the longest log, so this client is patient. */
    final JsonClient client = JsonClient.patient();

    /** The client for processes whose silence is expected, and must not delay the take-over. */
    final JsonClient probes = new JsonClient(PROBE_TIMEOUT);

    final List<MemberEndpoints> members;

    /** All standbys that respond. Each of them must revoke its leases. */
    final List<MemberEndpoints> grantors = new ArrayList<>();

    /** The standbys that are to become nodes. */
    final List<MemberEndpoints> standbys = new ArrayList<>();

    private final List<Integer> tooOld = new ArrayList<>();
    private TakeOver begun;
    private int nodes;
    private int copies;

    /**
     * Queries each member.
     *
     * @param progress receives messages for the operator.
     * @throws IOException unless a majority of the members is ready for the take-over or has already begun it,
     *     or if a standby is too old.
     */
    public SiteSurvey(final List<MemberEndpoints> members, final Consumer<String> progress) throws IOException {
        this.members = members;
        for (final MemberEndpoints member : members) {
            try {
                add(member, progress);
            } catch (final IOException ex) {
                progress.accept("Member " + member.memberId() + " is left out: " + ex.getMessage()
                        + ". Promote again once it runs.");
            }
        }
        if (!tooOld.isEmpty()) {
            throw new IOException("the standbys of members " + tooOld + " run a build before 0.7.0, which would let"
                    + " cancelled orders trade. Upgrade them, or use 'exchange promote' of their own build");
        }
        if (begun == null && copies <= members.size() / 2) {
            throw new IOException("only " + copies + " of the " + members.size()
                    + " members of CLUSTER_HOSTS are standbys with a complete copy, and it takes a majority");
        }
    }

    /** Whether nodes have already been promoted here, which implies that the first site has been fenced. */
    public boolean isBegun() {
        return begun != null;
    }

    /** Returns the take-over that has already begun, or null if {@link #isBegun()} is false. */
    TakeOver begun() {
        return begun;
    }

    int nodes() {
        return nodes;
    }

    StandbyHealth health(final String endpoint) throws IOException {
        return client.health(endpoint, StandbyHealth.class);
    }

    /** Fetches the lease fields of a standby or a witness. */
    GrantorHealth grantor(final String endpoint) throws IOException {
        return client.health(endpoint, GrantorHealth.class);
    }

    List<StandbyHealth> health(final List<MemberEndpoints> some) throws IOException {
        final List<StandbyHealth> all = new ArrayList<>();
        for (final MemberEndpoints member : some) {
            all.add(health(member.status()));
        }
        return all;
    }

    private void add(final MemberEndpoints member, final Consumer<String> progress) throws IOException {
        final StandbyHealth health = health(member.status());
        if (!health.isStandby()) {
            begun = TakeOver.fetch(client, member).orElse(begun);
            nodes++;
            return;
        }
        if (health.isTooOld()) {
            tooOld.add(member.memberId());
        }
        grantors.add(member);
        if (health.damagedFile() != null) {
            progress.accept("Member " + member.memberId() + " is left out: " + health.damagedFile()
                    + " is damaged. Start it with an empty folder.");
            return;
        }
        standbys.add(member);
        if (health.hasCopy()) {
            copies++;
        }
    }
}
