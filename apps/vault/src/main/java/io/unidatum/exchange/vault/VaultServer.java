package io.unidatum.exchange.vault;

import io.unidatum.exchange.client.ClientDriver;
import io.unidatum.exchange.client.ClientDriverContext;
import io.unidatum.exchange.client.journal.JournalAccess;
import io.unidatum.exchange.network.ethereum.PaymentOutcome;
import io.unidatum.exchange.runtime.Daemons;
import io.unidatum.exchange.runtime.HealthMetrics;
import io.unidatum.exchange.runtime.Metrics;
import io.unidatum.exchange.runtime.StatusServer;
import io.unidatum.exchange.runtime.health.Diagnosis;
import java.io.IOException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.SystemEpochClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The vault process. It follows the journal and serves authenticated signing requests. */
public final class VaultServer implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(VaultServer.class);
    private static final String COMPONENT = "vault";

    private final SignedFile file;
    private final Vault vault;
    private final ClientDriver driver;
    private final OpenWithdrawals withdrawals;
    private final AgentRunner runner;
    private final Metrics metrics = new Metrics(COMPONENT);
    private final VaultEndpoint endpoint;
    private final ScheduledExecutorService copying = Executors.newScheduledThreadPool(1, Daemons.named("vault-copy"));
    private StatusServer server;
    private volatile Diagnosis ofCopy = Diagnosis.UP;

    private VaultServer(final VaultContext context, final SignedFile file) {
        this.file = file;
        // The context's idle strategy is ignored, since the vault has no reason to spin.
        final ClientDriverContext ctx = new ClientDriverContext();
        ctx.aeronDirectoryName = context.aeronDirectoryName;
        ctx.restNs = OpenWithdrawals.SHORT_REST_NS;
        driver = ClientDriver.launch(ctx);
        withdrawals = new OpenWithdrawals(
                new JournalAccess(context.members, driver.aeronDirectoryName(), context.ownHost), driver::restFor);
        vault = new Vault(
                context.seed, context.networks, withdrawals.all(), file, PaymentOutcome::of, SystemEpochClock.INSTANCE);
        final SignedFileReplicator copy = context.standby == null
                ? null
                : new SignedFileReplicator(context.file, vault, context.standby.toString(), context.secret);
        if (copy != null) {
            ofCopy = Diagnosis.degraded("VAULT_STANDBY has not been reached yet");
            copying.scheduleWithFixedDelay(() -> keep(copy), 0, 1, TimeUnit.SECONDS);
        }
        final StatementSigner statements =
                new StatementSigner(context.seed, context.networks, withdrawals.totals(), SystemEpochClock.INSTANCE);
        endpoint = new VaultEndpoint(vault, statements, context.secret, withdrawals::knows, copy);
        runner = new AgentRunner(
                driver.idle(),
                error -> LOGGER.error("event=agent_error agent={}", withdrawals.roleName(), error),
                null,
                withdrawals);
    }

    /**
     * Starts the vault.
     *
     * @throws IOException if its port cannot be bound or its file cannot be used.
     */
    public static VaultServer launch(final VaultContext context) throws IOException {
        context.conclude();
        final SignedFile file = SignedFile.open(context.file, System.currentTimeMillis());
        final VaultServer vault;
        try {
            vault = new VaultServer(context, file);
        } catch (final RuntimeException ex) {
            file.close();
            throw ex;
        }
        try {
            vault.server = StatusServer.launch(context.bindHost, context.port, COMPONENT, vault::health, vault.metrics);
        } catch (final IOException ex) {
            vault.close();
            throw ex;
        }
        HealthMetrics.of(vault.metrics, vault::health)
                .gauge("exchange_vault_up", "1 if the vault signs", VaultHealth::status)
                .gauge("exchange_vault_sequence", "Last event of the journal that it knows", VaultHealth::sequence)
                .gauge("exchange_vault_signed", "Payments that it remembers", VaultHealth::signed);
        AgentRunner.startOnThread(vault.runner);
        vault.server.handle(VaultEndpoint.PATH, vault.endpoint);
        return vault;
    }

    /** Returns the body of {@code /health}. */
    public VaultHealth health() {
        final Diagnosis ofJournal = withdrawals.isConnected()
                ? ofCopy
                : Diagnosis.degraded("the vault signs nothing until a node's journal can be read");
        final String stopReason = withdrawals.stopReason();
        final String problem = stopReason.isEmpty() ? endpoint.problem() : stopReason;
        return new VaultHealth(
                problem.isEmpty() ? ofJournal : Diagnosis.down(problem), withdrawals.sequence(), vault.size());
    }

    @Override
    public void close() {
        copying.shutdownNow();
        CloseHelper.quietCloseAll(server, runner, driver, file, metrics);
    }

    private void keep(final SignedFileReplicator copy) {
        try {
            copy.update();
            ofCopy = Diagnosis.UP;
        } catch (final IOException ex) {
            ofCopy = Diagnosis.degraded(
                    "the vault signs nothing until VAULT_STANDBY has its record: " + ex.getMessage());
            LOGGER.debug("event=copy_failed reason=\"{}\"", ex.getMessage());
        }
    }
}
