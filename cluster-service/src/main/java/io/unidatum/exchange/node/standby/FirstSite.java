package io.unidatum.exchange.node.standby;

import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.runtime.Daemons;
import io.unidatum.exchange.runtime.JsonClient;
import io.unidatum.exchange.runtime.health.NodeHealth;
import io.unidatum.exchange.runtime.site.GrantorHealth;
import io.unidatum.exchange.runtime.site.SiteLease;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Gathers evidence of whether the first site is running, and of its commit position. Read-only; methods block. */
public final class FirstSite {
    /** The time that a standby needs to detect the loss of a leader. */
    private static final long NOTICE_NS = TimeUnit.SECONDS.toNanos(2);

    /** The lease length, doubled to allow for clock skew between hosts. */
    private static final long LEASED_MS = 2 * SiteLease.LENGTH.toMillis();

    private static final long POLL_MS = 100;

    private final SiteSurvey site;
    private final List<CompletableFuture<Optional<NodeHealth>>> nodes;
    private final List<String> grantors = new ArrayList<>();

    /**
     * Queries the first site's nodes and witness, any of which may be unreachable.
     *
     * @param members the members of the first site; empty if they are not known.
     * @param witness the witness's address as host:port, or null.
     */
    public FirstSite(final SiteSurvey site, final List<MemberEndpoints> members, final String witness) {
        this.site = site;
        // Query in parallel, because each unreachable host takes seconds to time out.
        nodes = members.stream()
                .map(member -> CompletableFuture.supplyAsync(
                        () -> ifResponding(site.probes, member.status(), NodeHealth.class),
                        task -> Daemons.start("first-site", task)))
                .toList();
        site.grantors.forEach(member -> grantors.add(member.status()));
        if (witness != null
                && ifResponding(site.client, witness, GrantorHealth.class).isPresent()) {
            grantors.add(witness);
        }
    }

    /**
     * Fails if there is any evidence that the first site is running. If it has only just stopped, waits for its last
     * lease to expire.
     */
    void requireOff() throws IOException, InterruptedException {
        requireNotFollowed();
        if (commitPosition().isPresent()) {
            throw new IOException("the first site is not off: its leader responds");
        }
        final List<Long> before = lastGrants();
        final long leftMs = leaseLeftMs();
        final long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(leftMs);
        boolean isLastRound;
        do {
            TimeUnit.MILLISECONDS.sleep(POLL_MS);
            // The last round must begin after the deadline, or a slow response would shorten the observation.
            isLastRound = System.nanoTime() - deadlineNs >= 0;
            if (!lastGrants().equals(before)) {
                throw new IOException("the first site is not off: one of its processes is still renewing its lease");
            }
        } while (!isLastRound);
    }

    /** Fails if a standby is still following a leader of the first site. */
    void requireNotFollowed() throws IOException, InterruptedException {
        final long deadlineNs = System.nanoTime() + NOTICE_NS;
        for (final MemberEndpoints member : site.grantors) {
            while (site.health(member.status()).following()) {
                if (System.nanoTime() - deadlineNs > 0) {
                    throw new IOException("the first site is not off: the standbys are still following its leader");
                }
                TimeUnit.MILLISECONDS.sleep(POLL_MS);
            }
        }
    }

    /** Whether every node of the first site has responded. */
    boolean isWhole() {
        return !nodes.isEmpty() && nodes.stream().allMatch(node -> node.join().isPresent());
    }

    /** Returns the first site's commit position, if a leader has responded. */
    OptionalLong commitPosition() {
        return nodes.stream()
                .flatMap(node -> node.join().stream())
                .filter(NodeHealth::isLeader)
                .mapToLong(health -> health.consensus().commitPosition())
                .max();
    }

    /**
     * Whether a standby has seen the first site's leader long after the last lease expired. This happens, for example,
     * if the WITNESS setting has been removed at the first site.
     */
    boolean hasRunWithoutLease() throws IOException {
        final List<StandbyHealth> standbys = site.health(site.grantors);
        // Read the clock after the lags, so that a slow response cannot hide such a run.
        final long leaseEndedAgoMs = System.currentTimeMillis() - lastGrantMs() - LEASED_MS;
        return standbys.stream().filter(StandbyHealth::lagKnown).anyMatch(health -> health.lagMs() < leaseEndedAgoMs);
    }

    /** Returns when any grantor last renewed its lease, in ms since 1970; 0 if none has. */
    long lastGrantMs() throws IOException {
        return lastGrants().stream().reduce(0L, Math::max);
    }

    private List<Long> lastGrants() throws IOException {
        final List<Long> times = new ArrayList<>();
        for (final String grantor : grantors) {
            times.add(site.grantor(grantor).lastGrantMs());
        }
        return times;
    }

    private long leaseLeftMs() throws IOException {
        long leftMs = 0;
        for (final String grantor : grantors) {
            final GrantorHealth health = site.grantor(grantor);
            if (!health.isUnused()) {
                leftMs = Math.max(leftMs, SiteLease.LENGTH.toMillis() - health.grantedAgoMs());
            }
        }
        return leftMs;
    }

    private static <T extends Record> Optional<T> ifResponding(
            final JsonClient client, final String endpoint, final Class<T> type) {
        try {
            return Optional.of(client.health(endpoint, type));
        } catch (final IOException ex) {
            return Optional.empty();
        }
    }
}
