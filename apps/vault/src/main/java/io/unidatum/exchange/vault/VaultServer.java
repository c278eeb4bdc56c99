package io.unidatum.exchange.vault;

import io.unidatum.exchange.client.ClientDriver;
import io.unidatum.exchange.client.ClientDriverContext;
import io.unidatum.exchange.client.journal.JournalAccess;
import io.unidatum.exchange.network.ethereum.PaymentOutcome;
import io.unidatum.exchange.runtime.DurableFiles;
import io.unidatum.exchange.runtime.HealthMetrics;
import io.unidatum.exchange.runtime.Metrics;
import io.unidatum.exchange.runtime.StatusServer;
import io.unidatum.exchange.runtime.health.Diagnosis;
import io.unidatum.exchange.runtime.health.HealthStatus;
import java.io.IOException;
import java.nio.file.Files;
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
    private final Standbys standbys;
    private final boolean isPromoted;
    private StatusServer server;

    private VaultServer(final VaultContext context, final SignedFile file) throws IOException {
        this.file = file;
        isPromoted = context.listedAs().isPresent();
        // The context's idle strategy is ignored, since the vault has no reason to spin.
        final ClientDriverContext ctx = new ClientDriverContext();
        ctx.aeronDirectoryName = context.aeronDirectoryName;
        ctx.restNs = OpenWithdrawals.SHORT_REST_NS;
        driver = ClientDriver.launch(ctx);
        withdrawals = new OpenWithdrawals(
                new JournalAccess(context.members, driver.aeronDirectoryName(), context.ownHost), driver::restFor);
        vault = new Vault(
                context.seed, context.networks, withdrawals.all(), file, PaymentOutcome::of, SystemEpochClock.INSTANCE);
        standbys = new Standbys(file, vault, context.otherStandbys(), context.secret);
        final StatementSigner statements =
                new StatementSigner(context.seed, context.networks, withdrawals.totals(), SystemEpochClock.INSTANCE);
        endpoint = new VaultEndpoint(vault, statements, context.secret, withdrawals::knows, standbys);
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
            if (context.listedAs().isEmpty()) {
                // If VAULT_STANDBY names this vault again one day, its file is out of date by then.
                Files.deleteIfExists(file.files().promoted());
                DurableFiles.flush(file.files().file().getParent());
            }
            vault = new VaultServer(context, file);
        } catch (final IOException | RuntimeException ex) {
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
        vault.standbys.startHeartbeats();
        vault.server
                .handle(VaultEndpoint.PATH, vault.endpoint)
                .command(StandbyVault.PATH, context.secret, vault.endpoint::refuseCopy);
        return vault;
    }

    /** Returns the body of {@code /health}. */
    public VaultHealth health() {
        final Diagnosis ofCopies = standbys.diagnosis();
        final Diagnosis ofJournal = withdrawals.isConnected() || ofCopies.status() == HealthStatus.DOWN
                ? ofCopies
                : Diagnosis.degraded("the vault signs nothing until a node's journal can be read");
        final String stopReason = withdrawals.stopReason();
        final String problem = stopReason.isEmpty() ? endpoint.problem() : stopReason;
        return new VaultHealth(
                problem.isEmpty() ? ofJournal : Diagnosis.down(problem),
                withdrawals.sequence(),
                vault.size(),
                file.identity().text(),
                isPromoted);
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(standbys, server, runner, driver, file, metrics);
    }
}
