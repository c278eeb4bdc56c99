package io.unidatum.exchange.runtime.site;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.runtime.Daemons;
import io.unidatum.exchange.runtime.ErrorResponseException;
import io.unidatum.exchange.runtime.JsonClient;
import io.unidatum.exchange.runtime.Metrics;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A process's lease to act for the exchange while another site is on standby. It remains valid while either the witness
 * or a majority of the second site renews it, so losing one of those locations causes no outage. A takeover revokes it
 * at both and then waits for it to expire, so two sites are never active at once. A holder that learns of the
 * revocation never accepts a lease of that epoch again. Thread safe.
 */
public final class SiteLease implements AutoCloseable {
    public static final Duration LENGTH = Duration.ofSeconds(10);

    private static final Logger LOGGER = LoggerFactory.getLogger(SiteLease.class);
    private static final int RENEWALS = 10;

    private final LeaseHolder holder;
    private final Revocation revocation;
    private final long lengthNs;
    private final JsonClient client;
    private final Grantor witness;
    private final List<Grantor> standbys;
    private final List<Grantor> grantors;
    private final ScheduledExecutorService threads;
    private boolean wasHeld;

    /**
     * Starts acquiring and renewing the lease in the background.
     *
     * @param witness the witness's endpoint. It and the standbys' endpoints have the form host:port.
     * @throws IOException if the holder's record of a revocation cannot be read.
     */
    public SiteLease(final LeaseHolder holder, final String witness, final List<String> standbys, final Duration length)
            throws IOException {
        this.holder = holder;
        revocation = new Revocation(holder.revocationFile());
        lengthNs = length.toNanos();
        client = new JsonClient(length.dividedBy(4));
        this.witness = new Grantor(witness);
        this.standbys = standbys.stream().distinct().map(Grantor::new).toList();
        grantors =
                Stream.concat(Stream.of(this.witness), this.standbys.stream()).toList();
        // One thread per grantor, so that an unresponsive one delays no other, plus one to watch for expiry.
        threads = Executors.newScheduledThreadPool(grantors.size() + 1, Daemons.named("site-lease"));
        for (final Grantor grantor : grantors) {
            threads.scheduleWithFixedDelay(() -> renew(grantor), 0, lengthNs / RENEWALS, TimeUnit.NANOSECONDS);
        }
    }

    /** Blocks until the lease is held, without a timeout. */
    public synchronized void await() throws InterruptedException {
        while (!isHeld()) {
            wait();
        }
        wasHeld = true;
    }

    /** Whether the lease is held. Always false until every grantor has had one chance to report a revocation. */
    public synchronized boolean isHeld() {
        final long sinceNs = System.nanoTime() - lengthNs;
        return hasPolledAll()
                && (witness.hasGrantedSince(sinceNs) || isMajority(standby -> standby.hasGrantedSince(sinceNs)));
    }

    /** Registers a task to run as soon as the lease is no longer held. */
    public void onEnd(final Runnable task) {
        threads.execute(() -> {
            try {
                awaitEnd();
                task.run();
            } catch (final InterruptedException ex) {
                Thread.currentThread().interrupt();
            }
        });
    }

    /** Registers metrics that reveal the loss of one grantor, even while the others keep renewing the lease. */
    public void registerMetrics(final Metrics metrics) {
        for (final Grantor grantor : grantors) {
            metrics.gauge(
                    "exchange_lease_renewed",
                    "1 if this grantor has renewed the process's lease within the length of a lease",
                    () -> isRenewedBy(grantor) ? 1 : 0,
                    "grantor",
                    grantor.endpoint);
        }
        metrics.gauge(
                "exchange_lease_standbys_missing",
                "Members of the second site that STANDBYS does not name",
                this::missingStandbys);
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }

    synchronized boolean hasPolledAll() {
        return grantors.stream().allMatch(grantor -> grantor.wasPolled);
    }

    private synchronized void awaitEnd() throws InterruptedException {
        for (long nowNs = System.nanoTime(); isHeld(); nowNs = System.nanoTime()) {
            long nextExpiryNs = lengthNs;
            for (final Grantor grantor : grantors) {
                final long leftNs = grantor.grantedNs + lengthNs - nowNs;
                if (leftNs > 0) {
                    nextExpiryNs = Math.min(nextExpiryNs, leftNs);
                }
            }
            TimeUnit.NANOSECONDS.timedWait(this, nextExpiryNs);
        }
    }

    private synchronized boolean isRenewedBy(final Grantor grantor) {
        return grantor.hasGrantedSince(System.nanoTime() - lengthNs);
    }

    private synchronized long missingStandbys() {
        return Math.max(0, secondSiteSize() - count(standby -> true));
    }

    /** Only a majority of the whole second site is sure to include a standby that a take-over has revoked. */
    private boolean isMajority(final Predicate<Grantor> condition) {
        return count(condition) > secondSiteSize() / 2;
    }

    private long count(final Predicate<Grantor> condition) {
        return standbys.stream()
                .filter(condition)
                .map(standby -> standby.member)
                .distinct()
                .count();
    }

    /**
     * Returns the number of nodes at the second site. Until a standby has reported it with a grant, that site is
     * assumed to be at least as large as this one.
     */
    private int secondSiteSize() {
        return standbys.stream()
                .mapToInt(standby -> standby.siteSize)
                .filter(size -> size > 0)
                .max()
                .orElse(Math.max(standbys.size(), holder.members().size()));
    }

    private void renew(final Grantor grantor) {
        // Start the lease before sending the request, so that it expires here before it does at the grantor.
        final long requestedNs = System.nanoTime();
        try {
            onGrant(grantor, client.get(grantor.endpoint, requestTo(grantor).pathAndQuery()), requestedNs);
            grantor.problem = "";
        } catch (final ErrorResponseException ex) {
            revocation.raiseTo(onRefusal(grantor, ex));
            warn(grantor, ex);
        } catch (final IOException | IllegalArgumentException ex) {
            warn(grantor, ex);
        }
        synchronized (this) {
            grantor.wasPolled = true;
            notifyAll();
        }
    }

    private synchronized LeaseRequest requestTo(final Grantor grantor) {
        final boolean isConfirmed =
                grantor == witness && isMajority(standby -> standby.hasGrantedSince(witness.challengedNs));
        return new LeaseRequest(
                LeaseHolder.siteOf(holder.members()),
                epoch(),
                revocation.epoch(),
                wasHeld ? LeaseHolder.NOT_EMPTY : holder.emptyMember(),
                isConfirmed ? witness.challenge : "");
    }

    private long epoch() {
        return grantors.stream().mapToLong(grantor -> grantor.epoch).reduce(holder.epoch(), Math::max);
    }

    private synchronized void onGrant(final Grantor grantor, final JsonNode lease, final long requestedNs) {
        grantor.grantedNs = requestedNs;
        grantor.epoch = lease.path("epoch").asLong();
        grantor.member = lease.path("memberId").asText();
        grantor.siteSize = lease.path("members").asInt();
        grantor.isRevoked = false;
    }

    /** Returns the epoch that the refusal proves to be revoked, or 0. */
    private synchronized long onRefusal(final Grantor grantor, final ErrorResponseException refusal) {
        final String challenge = refusal.detail("challenge").asText();
        if (refusal.hasCode(LeaseGrantor.NOT_ENROLLED) && !challenge.equals(grantor.challenge)) {
            grantor.challenge = challenge;
            grantor.challengedNs = System.nanoTime();
        }
        if (!refusal.hasCode(LeaseGrantor.REVOKED)) {
            return 0;
        }
        final long named = refusal.detail("epoch").asLong();
        if (named > 0) {
            return named;
        }
        // A revocation without an epoch may be left over from the takeover that made this site active. It applies to
        // this site only if a majority of the standbys also reports it, or if the same grantor has granted this site a
        // lease before.
        grantor.isRevoked = true;
        return isMajority(standby -> standby.isRevoked) ? epoch() : grantor.epoch;
    }

    private void warn(final Grantor grantor, final Exception failure) {
        if (!grantor.problem.equals(failure.getMessage()) && !threads.isShutdown()) {
            grantor.problem = String.valueOf(failure.getMessage());
            LOGGER.warn("event=lease_not_renewed reason=\"{}\"", grantor.problem);
        }
    }

    /** One grantor's latest state. Guarded by the lease's lock, except {@code problem}, which only its task uses. */
    private final class Grantor {
        private final String endpoint;
        private String member;
        private int siteSize;
        private long epoch;
        private long grantedNs = System.nanoTime();
        private String challenge = "";
        private long challengedNs = grantedNs;
        private boolean wasPolled;
        private boolean isRevoked;
        private String problem = "";

        private Grantor(final String endpoint) {
            this.endpoint = endpoint;
            member = endpoint;
        }

        private boolean hasGrantedSince(final long momentNs) {
            return epoch > revocation.epoch() && grantedNs - momentNs > 0;
        }
    }
}
