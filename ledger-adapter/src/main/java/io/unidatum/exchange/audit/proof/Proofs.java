package io.unidatum.exchange.audit.proof;

import io.unidatum.exchange.ledger.LedgerCompanion;
import io.unidatum.exchange.ledger.fence.Database;
import io.unidatum.exchange.ledger.fence.Term;
import io.unidatum.exchange.ledger.fence.Terms;
import io.unidatum.exchange.runtime.Daemons;
import io.unidatum.exchange.runtime.HealthMetrics;
import io.unidatum.exchange.runtime.JsonRequest;
import io.unidatum.exchange.runtime.JsonResponse;
import io.unidatum.exchange.runtime.Metrics;
import io.unidatum.exchange.runtime.StatusServer;
import io.unidatum.exchange.runtime.health.Diagnosis;
import io.unidatum.exchange.runtime.health.HealthStatus;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes statements on a thread of its own while this adapter is the active one, and serves them to gateways. The
 * trees are in memory only: an adapter that takes over begins with a new statement. Thread safe.
 */
public final class Proofs implements LedgerCompanion {
    private static final Logger LOGGER = LoggerFactory.getLogger(Proofs.class);
    private static final String BY_NUMBER = "SELECT statement, signature FROM proof_statements WHERE number = ?";
    private static final long TICK_NS = TimeUnit.SECONDS.toNanos(1);
    /**
     * Failures degrade health only after this time. Shorter outages of PostgreSQL or the vault are reported elsewhere.
     */
    private static final long DEGRADED_AFTER_NS = TimeUnit.MINUTES.toNanos(10);

    private final ProofContext context;
    private final ScheduledExecutorService thread = Executors.newScheduledThreadPool(1, Daemons.named("proofs"));
    private volatile Terms terms = Terms.always();
    private volatile DataSource source;
    private volatile Edition edition;
    private volatile String problem = "";
    private volatile long publishedNs = System.nanoTime();
    private volatile long tookNs;
    private Term term;
    private Publisher publisher;
    private long dueNs;
    private long retryNs;

    /** Creates the component without starting it. */
    public Proofs(final ProofContext context) {
        this.context = context;
    }

    @Override
    public String name() {
        return "proof";
    }

    @Override
    public void terms(final Terms newTerms) {
        terms = newTerms;
    }

    @Override
    public void start(final DataSource dataSource) {
        source = dataSource;
        if (!context.interval.isZero()) {
            thread.scheduleWithFixedDelay(this::tick, 0, TICK_NS, TimeUnit.NANOSECONDS);
        }
    }

    @Override
    public void serve(final StatusServer server) {
        server.serve("/internal/proof", this::respond);
    }

    @Override
    public void measure(final Metrics metrics) {
        HealthMetrics.of(metrics, this::health)
                .gauge(
                        "exchange_proof_age_seconds",
                        "Age of the newest statement of liabilities",
                        ProofHealth::ageSeconds)
                .gauge("exchange_proof_duration_seconds", "How long it took to make", ProofHealth::durationSeconds);
        metrics.gauge(
                "exchange_proof_overdue_seconds",
                "Time since the next statement was due",
                () -> overdueSeconds(System.nanoTime()));
    }

    /** Unlike the age, this also grows while the first attempt hangs. It is NaN if no statement is expected. */
    double overdueSeconds(final long nowNs) {
        if (context.interval.isZero() || terms.current().isEmpty()) {
            return Double.NaN;
        }
        return Math.max(0, TimeUnit.NANOSECONDS.toSeconds(nowNs - publishedNs - context.interval.toNanos()));
    }

    @Override
    public ProofHealth health() {
        final long ageNs = System.nanoTime() - publishedNs;
        final String failure = problem;
        final Diagnosis diagnosis = failure.isEmpty()
                ? Diagnosis.UP
                : Diagnosis.of(
                        HealthStatus.upOrDegraded(ageNs < DEGRADED_AFTER_NS),
                        "no statement can be published: " + failure);
        if (edition == null && failure.isEmpty()) {
            return new ProofHealth(diagnosis, null, null);
        }
        return new ProofHealth(
                diagnosis, TimeUnit.NANOSECONDS.toSeconds(ageNs), (double) tookNs / TimeUnit.SECONDS.toNanos(1));
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }

    private void tick() {
        final long beganNs = System.nanoTime();
        final Term current = terms.current().orElse(null);
        if (current != term) {
            term = current;
            publisher = null;
            edition = null;
            problem = "";
            publishedNs = beganNs;
            dueNs = beganNs;
            retryNs = TICK_NS;
        }
        if (term != null && beganNs - dueNs >= 0) {
            final long pauseNs = publish(beganNs) ? context.interval.toNanos() : retryNs;
            retryNs = problem.isEmpty() ? TICK_NS : Math.min(2 * retryNs, context.interval.toNanos());
            // Wait at least as long as publishing took, so that it uses at most half a core however short the interval
            // is.
            dueNs = beganNs + Math.max(pauseNs - TICK_NS / 2, 2 * (System.nanoTime() - beganNs));
        }
    }

    private boolean publish(final long beganNs) {
        try {
            if (publisher == null) {
                publisher = new Publisher(context, source, term);
            }
            edition = publisher.publish();
            publishedNs = System.nanoTime();
            tookNs = publishedNs - beganNs;
            problem = "";
            return true;
        } catch (final SQLException | IOException | RuntimeException ex) {
            final String reason = String.valueOf(ex.getMessage());
            if (!reason.equals(problem) && !thread.isShutdown()) {
                LOGGER.warn("event=statement_not_published reason=\"{}\"", reason);
            }
            problem = reason;
            return false;
        }
    }

    private JsonResponse respond(final JsonRequest request) throws SQLException {
        if (context.interval.isZero()) {
            return JsonResponse.error(404, "UNKNOWN_STATEMENT", "this exchange publishes no proof of reserves");
        }
        final Edition newest = edition;
        if (newest == null || terms.current().isEmpty()) {
            return JsonResponse.error(503, "UNAVAILABLE", "the ledger adapter has no signed statement yet");
        }
        if (request.text("account") != null) {
            return JsonResponse.ok(newest.forAccount(request.required("account", 1, Long.MAX_VALUE)));
        }
        final long number = request.number("number", newest.number(), 1, Long.MAX_VALUE);
        if (number == newest.number()) {
            return JsonResponse.ok(newest.forPublic());
        }
        final Map<String, Object> stored = new Database(source)
                .byIndex(connection -> Sql.find(
                        connection,
                        BY_NUMBER,
                        row -> Edition.signed(number, row.getString(1), row.getString(2)),
                        number));
        return stored == null
                ? JsonResponse.error(404, "UNKNOWN_STATEMENT", "there is no statement with this number")
                : JsonResponse.ok(stored);
    }
}
