package io.unidatum.exchange.node.standby;

import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.runtime.JsonClient;
import io.unidatum.exchange.runtime.health.HealthSummary;
import io.unidatum.exchange.runtime.site.GrantorClient;
import io.unidatum.exchange.runtime.site.GrantorHealth;
import io.unidatum.exchange.runtime.site.LeaseHolder;
import io.unidatum.exchange.runtime.site.SiteLease;
import io.unidatum.exchange.runtime.site.Witness;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Stops the first site permanently by revoking its leases. An instance can be obtained only after every lease grantor
 * has been checked. Methods block.
 */
public final class Fencing {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    /** The lease length, plus a margin for the holder to exit and for clock drift. */
    private static final long WAIT_MS = SiteLease.LENGTH.plusSeconds(1).toMillis();

    private static final String OTHERWISE =
            "switch the first site off for good, and confirm that with --first-site-is-off";

    private final SiteSurvey site;
    private final FirstSite first;
    private final GrantorClient grantors;
    private final Consumer<String> progress;
    private String revocableWitness;
    private boolean reliesOnLeases;

    private Fencing(
            final SiteSurvey site, final FirstSite first, final String secret, final Consumer<String> progress) {
        this.site = site;
        this.first = first;
        this.progress = progress;
        grantors = new GrantorClient(new JsonClient(TIMEOUT), secret);
    }

    /**
     * Checks that the first site can be stopped, or is off. Changes nothing.
     *
     * @param witness the witness's address as host:port, or null.
     * @param isOff whether the operator confirms that the first site is off.
     * @param progress receives messages for the operator.
     */
    public static Fencing prepare(
            final SiteSurvey site,
            final FirstSite first,
            final String witness,
            final boolean isOff,
            final String secret,
            final Consumer<String> progress)
            throws IOException, InterruptedException {
        final Fencing fencing = new Fencing(site, first, secret, progress);
        fencing.check(witness, isOff || site.isBegun());
        return fencing;
    }

    /**
     * Revokes the leases and waits until the last one has ended. This cannot be undone.
     *
     * @return the time of the witness's last grant, in epoch ms; 0 if no witness was queried.
     */
    public long execute() throws IOException, InterruptedException {
        // Revoke at the standbys first, because until then they can enrol a reinstalled witness.
        long agoMs = revokeStandbys();
        long lastGrantMs = 0;
        if (revocableWitness != null) {
            agoMs = Math.min(agoMs, grantors.revoke(revocableWitness).toMillis());
            lastGrantMs = site.grantor(revocableWitness).lastGrantMs();
        }
        progress.accept("The first site's leases are revoked: the last one ends in " + (WAIT_MS - agoMs) + " ms.");
        TimeUnit.MILLISECONDS.sleep(WAIT_MS - agoMs);
        if (!site.isBegun()) {
            first.requireNotFollowed();
        }
        return lastGrantMs;
    }

    private void check(final String witness, final boolean isVouchedFor) throws IOException, InterruptedException {
        if (witness == null && !isVouchedFor) {
            throw new IOException(
                    "the first site may still be trading: name its witness with --ask-witness, or " + OTHERWISE);
        }
        for (final MemberEndpoints member : site.grantors) {
            grantors.check(member.status());
        }
        if (witness != null) {
            try {
                checkWitness(witness);
                reliesOnLeases = true;
            } catch (final IOException ex) {
                if (!isVouchedFor) {
                    throw new IOException(ex.getMessage() + ". Without the witness, " + OTHERWISE, ex);
                }
                progress.accept("The witness may still let the first site start: " + ex.getMessage());
            }
        }
        if (!reliesOnLeases && !site.isBegun()) {
            first.requireOff();
        }
    }

    private void checkWitness(final String witness) throws IOException {
        if (!Witness.NAME.equals(
                site.client.health(witness, HealthSummary.class).component())) {
            throw new IOException(witness + " is not a witness");
        }
        final GrantorHealth health = site.grantor(witness);
        final String ownSite = LeaseHolder.siteOf(
                site.members.stream().map(MemberEndpoints::status).toList());
        if (health.sites().containsKey(ownSite)) {
            throw new IOException("the witness at " + witness + " is enrolled for this site, not for the other one");
        }
        grantors.check(witness);
        revocableWitness = witness;
        if (health.lastGrantMs() == 0) {
            throw new IOException("the witness at " + witness + " has never granted a lease");
        }
        if (first.hasRunWithoutLease()) {
            throw new IOException("the first site has run without a lease, so a revocation would not stop it");
        }
    }

    /** Revokes the standbys' leases and returns the age of their most recent grant, capped at {@link #WAIT_MS}. */
    private long revokeStandbys() throws IOException {
        long agoMs = WAIT_MS;
        for (final MemberEndpoints member : site.grantors) {
            final boolean mayHaveGranted =
                    reliesOnLeases || !site.grantor(member.status()).isUnused();
            final Duration ago = grantors.revoke(member.status());
            if (mayHaveGranted) {
                agoMs = Math.min(agoMs, ago.toMillis());
            }
        }
        // The first site may have renewed its lease since it was checked.
        if (!reliesOnLeases && !site.isBegun() && agoMs < SiteLease.LENGTH.toMillis()) {
            throw new IOException("the first site is not off: a standby renewed its lease " + agoMs
                    + " ms ago. The standbys are revoked now. Switch it off, then promote again");
        }
        return agoMs;
    }
}
