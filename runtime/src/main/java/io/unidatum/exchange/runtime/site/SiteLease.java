package io.unidatum.exchange.runtime.site;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.runtime.Daemons;
import io.unidatum.exchange.runtime.JsonClient;
import io.unidatum.exchange.runtime.JsonRefusal;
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
 * A process's right to act for the exchange while another site stands by. It lasts while either the witness or a
 * majority of the second site renews it, so the loss of one place stops nothing. A take-over has both revoke it, and
 * waits until it has run out. A holder that hears of the revocation accepts no lease of that epoch again. Thread safe.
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
     * Begins to ask for it.
     *
     * @param witness as host:port, like the standbys.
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
        // A thread for each grantor, so that a silent one delays no other, and one that watches for the end.
        threads = Executors.newScheduledThreadPool(grantors.size() + 1, Daemons.named("site-lease"));
        for (final Grantor grantor : grantors) {
            threads.scheduleWithFixedDelay(() -> ask(grantor), 0, lengthNs / RENEWALS, TimeUnit.NANOSECONDS);
        }
    }

    /** Waits until it is held, for however long that takes. */
    public synchronized void await() throws InterruptedException {
        while (!isHeld()) {
            wait();
        }
        wasHeld = true;
    }

    /** Whether it is held now. Each grantor has one chance to report a revocation before that is first true. */
    public synchronized boolean isHeld() {
        final long sinceNs = System.nanoTime() - lengthNs;
        return hasAskedAll()
                && (witness.hasGrantedSince(sinceNs) || isMajority(standby -> standby.hasGrantedSince(sinceNs)));
    }

    /** Has a task run the moment that it is no longer held. */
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

    /** Adds the metrics that show a lost grantor while the others still keep the site running. */
    public void describeIn(final Metrics metrics) {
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

    synchronized boolean hasAskedAll() {
        return grantors.stream().allMatch(grantor -> grantor.wasAsked);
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

    /** Standbys of older builds do not report the size of their site, which is set up as a copy of this one. */
    private int secondSiteSize() {
        return standbys.stream()
                .mapToInt(standby -> standby.siteSize)
                .filter(size -> size > 0)
                .max()
                .orElse(Math.max(standbys.size(), holder.members().size()));
    }

    private void ask(final Grantor grantor) {
        // From before the request: the grantor counts from its response, which is later.
        final long askedNs = System.nanoTime();
        try {
            onGrant(grantor, client.get(grantor.endpoint, requestTo(grantor).pathAndQuery()), askedNs);
            grantor.problem = "";
        } catch (final JsonRefusal ex) {
            revocation.raiseTo(onRefusal(grantor, ex));
            warn(grantor, ex);
        } catch (final IOException | IllegalArgumentException ex) {
            warn(grantor, ex);
        }
        synchronized (this) {
            grantor.wasAsked = true;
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

    private synchronized void onGrant(final Grantor grantor, final JsonNode lease, final long askedNs) {
        grantor.grantedNs = askedNs;
        grantor.epoch = lease.path("epoch").asLong(epoch());
        grantor.member = lease.path("memberId").asText(grantor.endpoint);
        grantor.siteSize = lease.path("members").asInt();
        grantor.isRevoked = false;
    }

    /** Returns the epoch that the refusal proves to be revoked, or 0. */
    private synchronized long onRefusal(final Grantor grantor, final JsonRefusal refusal) {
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
        // A revocation without an epoch may be left over from the take-over that made this site the exchange. It is
        // meant for this site if the site's standbys agree, or if the same grantor has granted it a lease before.
        grantor.isRevoked = true;
        return isMajority(standby -> standby.isRevoked) ? epoch() : grantor.epoch;
    }

    private void warn(final Grantor grantor, final Exception failure) {
        if (!grantor.problem.equals(failure.getMessage()) && !threads.isShutdown()) {
            grantor.problem = String.valueOf(failure.getMessage());
            LOGGER.warn("event=lease_not_renewed reason=\"{}\"", grantor.problem);
        }
    }

    /** The last responses of one grantor. Guarded by the lease, except for the problem, which only its task uses. */
    private final class Grantor {
        private final String endpoint;
        private String member;
        private int siteSize;
        private long epoch;
        private long grantedNs = System.nanoTime();
        private String challenge = "";
        private long challengedNs = grantedNs;
        private boolean wasAsked;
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
