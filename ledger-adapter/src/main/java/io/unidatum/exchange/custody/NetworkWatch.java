package io.unidatum.exchange.custody;

import io.unidatum.exchange.client.CommandFailedException;
import io.unidatum.exchange.custody.blocks.BlockScanner;
import io.unidatum.exchange.custody.blocks.DoubtRetries;
import io.unidatum.exchange.custody.blocks.OpeningCoins;
import io.unidatum.exchange.custody.deposits.ConfirmedBalances;
import io.unidatum.exchange.custody.deposits.MempoolDeposits;
import io.unidatum.exchange.custody.deposits.NetworkCredits;
import io.unidatum.exchange.custody.deposits.SurplusSearch;
import io.unidatum.exchange.custody.payments.NetworkPayouts;
import io.unidatum.exchange.custody.session.CustodyContext;
import io.unidatum.exchange.custody.session.DepositRoute;
import io.unidatum.exchange.custody.session.NetworkAddresses;
import io.unidatum.exchange.custody.session.NetworkAlerts;
import io.unidatum.exchange.custody.session.NetworkAlerts.Alert;
import io.unidatum.exchange.custody.session.NetworkHealth;
import io.unidatum.exchange.custody.session.NetworkRoute;
import io.unidatum.exchange.custody.session.NetworkSession;
import io.unidatum.exchange.custody.session.Nodes;
import io.unidatum.exchange.custody.vault.VaultClient;
import io.unidatum.exchange.ledger.cluster.ClusterCommands;
import io.unidatum.exchange.ledger.cluster.CommandGateway;
import io.unidatum.exchange.ledger.cluster.LedgerBarrier;
import io.unidatum.exchange.ledger.fence.Database;
import io.unidatum.exchange.ledger.fence.Term;
import io.unidatum.exchange.ledger.fence.Terms;
import io.unidatum.exchange.network.Head;
import io.unidatum.exchange.network.NetworkSettings;
import io.unidatum.exchange.network.NodeException;
import io.unidatum.exchange.runtime.health.Diagnosis;
import io.unidatum.exchange.runtime.health.HealthStatus;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.agrona.CloseHelper;
import org.agrona.concurrent.Agent;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The agent for one network: it scans blocks, credits deposits and pays withdrawals.
 *
 * <p>Its state can be rebuilt from PostgreSQL, the vault and the chain, so it opens a new session after a failure and
 * in each term of the adapter. It has its own thread and may block. {@link #health()} and {@link #routes()} are thread
 * safe.
 */
public final class NetworkWatch implements Agent {
    private static final Logger LOGGER = LoggerFactory.getLogger(NetworkWatch.class);
    private static final String STALE = "stale";
    private static final String VAULT = "vault";
    private static final String UNCONFIRMED =
            "SELECT FROM network_deposits WHERE network = ? AND state = 'seen' LIMIT 1";

    /** Hosted nodes charge per request, so the poll interval is multiplied by this factor while idle. */
    public static final int POLLS_AT_REST = 4;

    private final NetworkSettings settings;
    private final CustodyContext context;
    private final Nodes nodes;
    private final ConfirmedBalances balances;
    private final SurplusSearch surpluses = new SurplusSearch();
    private final OpeningCoins openingCoins = new OpeningCoins();
    private final NetworkAlerts troubles;
    private final NetworkAddresses addresses;
    private final VaultClient vault;
    private final ExecutorService executor;
    private DataSource dataSource;
    private Terms terms;
    private CommandGateway gateway;
    private Term term;
    private NetworkSession session;
    private BlockScanner scanner;
    private DoubtRetries retries;
    private MempoolDeposits waiting;
    private NetworkCredits credits;
    private NetworkPayouts payouts;
    private long nextMs = Long.MIN_VALUE;
    private long nextPayoutMs = Long.MIN_VALUE;
    private long nextAuditMs = Long.MIN_VALUE;
    private long busyUntilMs = Long.MIN_VALUE;
    private long audited;
    private long completed;
    private boolean hasNews;
    private volatile Term paymentsRecoveredIn;
    private volatile NetworkHealth health = NetworkHealth.of(Diagnosis.down("the ledger is not ready yet"));

    NetworkWatch(final NetworkSettings settings, final CustodyContext context) {
        this.settings = settings;
        this.context = context;
        nodes = new Nodes(settings);
        balances = new ConfirmedBalances(settings, nodes);
        troubles = new NetworkAlerts(settings.name());
        addresses = new NetworkAddresses(settings, troubles);
        vault = settings.payoutKey() != null ? context.vault() : null;
        executor = ClusterCommands.threads(roleName());
    }

    String name() {
        return settings.name();
    }

    /** Returns a deposit route for each asset. */
    List<DepositRoute> routes() {
        return settings.assets().stream()
                .map(asset -> (DepositRoute) new NetworkRoute(settings, asset, addresses, vault != null))
                .toList();
    }

    /** Called once, before the first step. */
    void start(final DataSource newDataSource, final Terms newTerms, final CommandGateway newGateway) {
        dataSource = newDataSource;
        terms = newTerms;
        gateway = newGateway;
    }

    /** Returns the latest health report. */
    public NetworkHealth health() {
        return health;
    }

    /** Whether the vault's payments have been read in this term: a restored database may lack some. Thread safe. */
    boolean hasRecoveredPayments() {
        final Term recovered = paymentsRecoveredIn;
        return recovered != null && recovered == terms.current().orElse(null);
    }

    @Override
    public String roleName() {
        return "network-" + settings.name();
    }

    @Override
    public int doWork() {
        final long nowMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
        if (nowMs < nextMs) {
            return 0;
        }
        try {
            final Term now = terms.current().orElse(null);
            if (now == null) {
                scanner = null;
                health = NetworkHealth.of(Diagnosis.of(HealthStatus.UP, "this ledger adapter is not the active one"));
                return 0;
            }
            if (scanner == null || now != term) {
                open(now);
            }
            return work(nowMs);
        } catch (final SQLException | NodeException | CommandFailedException | IllegalStateException ex) {
            fail(nowMs, ex instanceof SQLException ? "PostgreSQL: " + ex.getMessage() : ex.getMessage());
        } catch (final RuntimeException ex) {
            LOGGER.error("event=network_failed network={}", settings.name(), ex);
            fail(nowMs, ex.toString());
        }
        return 0;
    }

    @Override
    public void onClose() {
        CloseHelper.closeAll(retries, openingCoins);
        executor.shutdownNow();
    }

    private void open(final Term now) throws SQLException, NodeException {
        if (gateway == null) {
            throw new IllegalStateException("the adapter has no key for the cluster: set ADAPTER_KEY_FILE");
        }
        // After a restore, the ledger must first replay the accounts and withdrawals created since the backup.
        final Database database = new Database(dataSource, now);
        if (!new LedgerBarrier(gateway, database, context.commandTimeoutMs).await()) {
            throw new IllegalStateException("the ledger has not caught up with the cluster yet");
        }
        term = now;
        session = new NetworkSession(settings, nodes, addresses, database, troubles, context);
        session.refreshScales();
        scanner = new BlockScanner(session);
        CloseHelper.close(retries);
        retries = new DoubtRetries(session);
        waiting = new MempoolDeposits(session);
        credits = new NetworkCredits(session, commands(), balances);
        final LedgerBarrier barrier = new LedgerBarrier(gateway, database, context.readWaitMs);
        payouts = vault == null ? null : new NetworkPayouts(session, vault, commands(), barrier);
    }

    private ClusterCommands commands() {
        return new ClusterCommands(gateway, executor, context.retryMs, context.commandTimeoutMs, () -> {}, () -> {});
    }

    private int work(final long nowMs) throws SQLException, NodeException {
        final Head head = nodes.head();
        final int blocks = scanner.doWork(head) + retries.doWork(nowMs);
        hasNews |= blocks > 0;
        if (scanner.hasUndonePayments()) {
            scanner = null;
            return 1;
        }
        int work = 0;
        if (isCurrent(head) && scanner.isUpToDate()) {
            if (settings.isBitcoin()) {
                work += openingCoins.doWork(session, head, nowMs);
            }
            if (settings.deposits()) {
                work += credits.doWork(head, hasNews, nowMs);
                waiting.doWork(head, nowMs);
                hasNews = false;
                if (!settings.isBitcoin()) {
                    surpluses.doWork(session, head);
                }
            }
            work += pay(head, nowMs);
        }
        if (nowMs >= nextAuditMs) {
            nextAuditMs = nowMs + context.roundMs;
            session.refreshScales();
            audited = session.database().byIndex(connection -> addresses.audit(connection, audited));
            // Keeps up with new accounts, so that the next session has few addresses to derive before it reads blocks.
            completed = session.database().byIndex(connection -> addresses.complete(connection, completed));
        }
        health = report(
                Diagnosis.UP,
                new NetworkHealth.Scan(head.height(), scanner.nextHeight() - 1, credits.due()),
                payouts == null ? null : payouts.health());
        if (work > 0) {
            busyUntilMs = nowMs + context.retryMs;
        } else if (nowMs >= busyUntilMs && (blocks == 0 || scanner.isUpToDate()) && mayRest()) {
            nextMs = nowMs + POLLS_AT_REST * context.pollMs;
        }
        return blocks + work;
    }

    /** Whether polling may slow down: either no deposit awaits confirmation, or a request budget is configured. */
    private boolean mayRest() throws SQLException {
        return settings.requestsPerSecond() > 0 || !session.hasAny(UNCONFIRMED);
    }

    /** Checks the age of the tip. A stalled node may be isolated on a fork. */
    private boolean isCurrent(final Head head) {
        final long ageS = TimeUnit.MILLISECONDS.toSeconds(System.currentTimeMillis()) - head.timeS();
        if (settings.staleAfterS() > 0 && ageS > settings.staleAfterS()) {
            session.waits(STALE, "the newest block is " + ageS + " s old: is each node still connected to others?");
            return false;
        }
        troubles.clear(STALE);
        return true;
    }

    /** Runs the payouts. A vault or node failure is caught here so that it does not delay deposits. */
    private int pay(final Head head, final long nowMs) throws SQLException {
        if (payouts == null || nowMs < nextPayoutMs) {
            return 0;
        }
        try {
            final int work = payouts.doWork(head, nowMs);
            paymentsRecoveredIn = term;
            troubles.clear(VAULT);
            return work;
        } catch (final NodeException ex) {
            session.waits(VAULT, "withdrawals wait: " + ex.getMessage());
            nextPayoutMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime()) + context.retryMs;
            return 0;
        }
    }

    /** Adds the alerts to a report. The first one degrades a network that is otherwise UP. */
    private NetworkHealth report(
            final Diagnosis diagnosis, final NetworkHealth.Scan scan, final NetworkHealth.Payouts payoutHealth) {
        final List<Alert> all = troubles.all();
        final boolean isDegraded = diagnosis.status() == HealthStatus.UP && !all.isEmpty();
        return new NetworkHealth(
                isDegraded ? Diagnosis.degraded(all.get(0).message()) : diagnosis,
                all.stream().map(Alert::message).toList(),
                !all.isEmpty() && all.get(0).isAlarm(),
                scan,
                payoutHealth);
    }

    private void fail(final long nowMs, final String reason) {
        final String message = "deposits and withdrawals wait, trading continues: " + reason;
        if (!message.equals(health.diagnosis().message())) {
            LOGGER.warn("event=network_waits network={} message=\"{}\"", settings.name(), reason);
        }
        health = report(Diagnosis.down(message), null, null);
        scanner = null;
        nextMs = nowMs + context.retryMs;
    }
}
