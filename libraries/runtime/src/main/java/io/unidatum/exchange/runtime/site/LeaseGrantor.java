package io.unidatum.exchange.runtime.site;

import io.unidatum.exchange.runtime.JsonResponse;
import io.unidatum.exchange.runtime.StatusServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.agrona.concurrent.NanoClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Grants {@link SiteLease leases} to the site that it is enrolled for, until it is permanently revoked. Thread safe.
 */
public final class LeaseGrantor {
    static final String REVOKED = "REVOKED";
    static final String NOT_ENROLLED = "NOT_ENROLLED";

    private static final Logger LOGGER = LoggerFactory.getLogger(LeaseGrantor.class);
    private static final String STANDBY_FILE = "leases";
    private static final String TAKEN_OVER = "the other site has taken over";
    private static final int CONFLICT = 409;

    private final GrantorRecord record;
    private final Map<String, Object> identity;
    private final BooleanSupplier hasCopy;
    private final NanoClock clock;
    private final Enrolment enrolment = new Enrolment();

    /** Time of the last grant. Initialised to start-up time, because the previous process may have just granted one. */
    private long grantedNs;

    /** A grantor passes through these in order, and never goes back. */
    public enum State {
        UNUSED,
        GRANTING,
        REVOKED
    }

    private LeaseGrantor(
            final Path file, final Map<String, Object> identity, final BooleanSupplier hasCopy, final NanoClock clock)
            throws IOException {
        record = new GrantorRecord(file);
        this.identity = identity;
        this.hasCopy = hasCopy;
        this.clock = clock;
        grantedNs = clock.nanoTime();
    }

    /** Creates the grantor of a witness from its state file, which need not exist yet. */
    public static LeaseGrantor ofWitness(final Path file, final NanoClock clock) throws IOException {
        return new LeaseGrantor(file, Map.of(), () -> false, clock);
    }

    /**
     * Creates the grantor of a standby from the record in its data directory.
     *
     * @param hasCopy whether the standby has copied the first site's data. A revoked site cannot be copied, so having a
     *     copy is sufficient proof to enrol the site.
     */
    public static LeaseGrantor ofStandby(
            final Path dataDir,
            final int memberId,
            final int members,
            final BooleanSupplier hasCopy,
            final NanoClock clock)
            throws IOException {
        return new LeaseGrantor(
                dataDir.resolve(STANDBY_FILE), Map.of("memberId", memberId, "members", members), hasCopy, clock);
    }

    /** Lets a node that was a standby keep responding to the first site's lease requests with a revocation. */
    public static void serveRevocation(final StatusServer server, final Path dataDir) throws IOException {
        final GrantorRecord record = new GrantorRecord(dataDir.resolve(STANDBY_FILE));
        server.serve(LeaseRequest.PATH, request -> revocation(record, LeaseRequest.of(request)));
    }

    /**
     * Returns the epoch of a node's site. If the node revoked an epoch while it was a standby, this is the next epoch.
     * Otherwise it is the first epoch.
     */
    public static long epochOfNode(final Path dataDir) throws IOException {
        final GrantorRecord record = new GrantorRecord(dataDir.resolve(STANDBY_FILE));
        if (record.state() != State.REVOKED) {
            return LeaseHolder.FIRST_EPOCH;
        }
        return record.epochBySite().values().stream().reduce(LeaseHolder.FIRST_EPOCH, Math::max) + 1;
    }

    /** Registers the lease endpoint and the {@link GrantorClient} commands, which require the secret. */
    public void serveAt(final StatusServer server, final String secret) {
        server.serve(LeaseRequest.PATH, request -> grant(LeaseRequest.of(request)))
                .command(GrantorClient.REVOKE, secret, request -> revoke())
                .command(GrantorClient.CHECK, secret, request -> check())
                .command(GrantorClient.ENROL, secret, request -> enrolByOperator());
    }

    public synchronized State state() {
        return record.state();
    }

    public synchronized GrantorHealth health() {
        return new GrantorHealth(record.state(), record.epochBySite(), record.lastGrantMs(), grantedAgoMs());
    }

    private synchronized JsonResponse grant(final LeaseRequest request) throws IOException {
        if (record.state() == State.REVOKED) {
            return revocation(record, request);
        }
        final long enrolledEpoch = record.epochOf(request.site());
        final long epoch = Math.max(enrolledEpoch, request.epoch());
        if (epoch <= request.revokedEpoch()) {
            return refusal(REVOKED, TAKEN_OVER, "epoch", epoch);
        }
        if (enrolledEpoch == 0 && !mayEnrol(request)) {
            return refusal(
                    NOT_ENROLLED,
                    "it is not enrolled for this site; see 'exchange manual second-site#leases'",
                    "challenge",
                    enrolment.challenge());
        }
        if (epoch != enrolledEpoch) {
            enrol(request.site(), epoch);
        }
        grantedNs = clock.nanoTime();
        record.lastGrantMs(System.currentTimeMillis());
        final Map<String, Object> lease = new HashMap<>(identity);
        lease.put("site", request.site());
        lease.put("epoch", epoch);
        return JsonResponse.ok(lease);
    }

    private boolean mayEnrol(final LeaseRequest request) {
        // The operator has enrolled the first site, or the record is from before sites had names.
        final boolean awaitsName = record.epochBySite().keySet().equals(Set.of(GrantorRecord.UNNAMED));
        // A site with a lower epoch than a known one has been superseded, so the operator's permit does not apply.
        final boolean isSuperseded = record.epochBySite().values().stream().anyMatch(epoch -> epoch > request.epoch());
        return awaitsName
                || enrolment.isPermitted(clock.nanoTime()) && !isSuperseded
                || hasCopy.getAsBoolean()
                || enrolment.isConfirmedByStandbys(request)
                || record.state() == State.UNUSED && enrolment.completesNewExchange(request);
    }

    private synchronized JsonResponse enrolByOperator() throws IOException {
        if (record.state() == State.REVOKED) {
            return JsonResponse.error(CONFLICT, REVOKED, TAKEN_OVER);
        }
        if (record.state() == State.UNUSED) {
            enrol(GrantorRecord.UNNAMED, LeaseHolder.FIRST_EPOCH);
        }
        enrolment.permitOneSite(clock.nanoTime());
        return JsonResponse.ok(Map.of());
    }

    private void enrol(final String site, final long epoch) throws IOException {
        record.enrol(site, epoch);
        enrolment.onEnrolled();
        LOGGER.info("leases={} site={} epoch={}", record.state(), site, epoch);
    }

    private synchronized JsonResponse check() throws IOException {
        if (record.state() != State.REVOKED) {
            record.requireWritable();
        }
        return JsonResponse.ok(Map.of());
    }

    private synchronized JsonResponse revoke() throws IOException {
        if (record.state() != State.REVOKED) {
            record.revoke();
            LOGGER.info("leases={}", record.state());
        }
        return JsonResponse.ok(Map.of("grantedAgoMs", grantedAgoMs()));
    }

    private long grantedAgoMs() {
        return TimeUnit.NANOSECONDS.toMillis(clock.nanoTime() - grantedNs);
    }

    private static JsonResponse revocation(final GrantorRecord record, final LeaseRequest request) {
        return refusal(REVOKED, TAKEN_OVER, "epoch", record.epochOf(request.site()));
    }

    private static JsonResponse refusal(
            final String code, final String message, final String name, final Object value) {
        return new JsonResponse(CONFLICT, Map.of("error", Map.of("code", code, "message", message, name, value)));
    }
}
