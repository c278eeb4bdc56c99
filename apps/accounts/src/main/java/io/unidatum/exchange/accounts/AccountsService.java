package io.unidatum.exchange.accounts;

import io.unidatum.exchange.client.ClientDriver;
import io.unidatum.exchange.client.ClusterClient;
import io.unidatum.exchange.client.ClusterClientContext;
import io.unidatum.exchange.runtime.Metrics;
import io.unidatum.exchange.runtime.StatusServer;
import io.unidatum.exchange.runtime.health.HealthStatus;
import io.unidatum.exchange.runtime.health.UpgradeWindow;
import java.io.IOException;
import org.agrona.CloseHelper;

/**
 * The process that handles sign-up, login and account security on behalf of the gateways. It holds the key that
 * authorises opening user accounts and creating their API keys, so that gateways do not have that privilege. Several
 * instances can run concurrently. Thread safe.
 */
public final class AccountsService implements AutoCloseable {
    private final ClientDriver driver;
    private final ClusterClient client;
    private final PeopleDatabase database;
    private final MailQueue mails;
    private final SupportWorker support;
    private final Metrics metrics = new Metrics("accounts");
    private final StatusServer server;

    private AccountsService(final AccountsContext ctx) throws IOException {
        driver = ClientDriver.launch(ctx.driverContext());
        final ClusterClientContext clientContext = ctx.clientContext(driver, ctx.key);
        clientContext.threadName = "accounts";
        client = ClusterClient.launch(clientContext);
        database = new PeopleDatabase(ctx.database);
        final AttemptLimiter attempts = new AttemptLimiter(database);
        final KeyCommands commands = new KeyCommands(client);
        mails = new MailQueue(ctx, database);
        final MailStatus mail = mails.status();
        metrics.gauge("exchange_mail_up", "0 while the mail server refuses messages", () -> mail.hasOutage() ? 0 : 1);
        metrics.counter("exchange_mail_given_up_total", "Messages that will never be sent", mail::givenUp);
        final SecurityNotifier notifier = new SecurityNotifier(ctx, database, mails);
        final UserKeys keys = new UserKeys(database, commands, notifier);
        final Passwords passwords = new Passwords(ctx.passwordMemoryKb);
        final Devices devices = new Devices(database);
        final SecondFactors factors = new SecondFactors(ctx.brandName, database, attempts, passwords, notifier);
        final Passkeys passkeys = new Passkeys(ctx, database, notifier);
        final FactorCheck check = new FactorCheck(factors, passkeys, devices);
        final People people = new People(
                ctx,
                database,
                attempts,
                commands,
                keys,
                new CustomerChecks(database, ctx.checks),
                devices,
                passwords,
                notifier);
        final VerificationLinks links = new VerificationLinks(ctx, database, attempts, mails);
        final Firms firms = new Firms(database, commands);
        final AccountCloser closer = new AccountCloser(database, commands, firms, mails);
        support = new SupportWorker(ctx, database, attempts, notifier, keys, factors, links, closer, mails)
                .start(new WithdrawalMail(database, notifier));
        final PeopleEndpoint endpoint =
                new LoginHandlers(ctx, links, people, keys, passkeys, check, devices).endpoint();
        new ProfileHandlers(people, firms, keys, factors, passkeys, check, support, closer).addTo(endpoint);
        new AddressBookHandlers(people, new AddressBook(ctx, database, notifier), check).addTo(endpoint);
        new UndoHandler(database, keys, firms, notifier).addTo(endpoint);
        new PasskeyHandlers(ctx.brandName, people, passkeys, factors, check, attempts).addTo(endpoint);
        new WithdrawalConfirmations(database, people, check).addTo(endpoint);
        try {
            server = StatusServer.launch(ctx.bindHost, ctx.port, "accounts", this::health, metrics)
                    .handle(PeopleEndpoint.PATH, endpoint);
        } catch (final IOException ex) {
            CloseHelper.closeAll(metrics, support, mails, database, client, driver);
            throw ex;
        }
    }

    /**
     * Starts the service. The cluster and PostgreSQL need not be reachable yet.
     *
     * @throws IOException if its port cannot be bound.
     */
    public static AccountsService launch(final AccountsContext ctx) throws IOException {
        ctx.conclude();
        return new AccountsService(ctx);
    }

    /** Returns the bound port, which is useful when port 0 was configured. */
    public int port() {
        return server.port();
    }

    private AccountsHealth health() {
        final boolean isConnected = client.status().connected();
        final boolean hasDatabase = database.isReady() && !database.isLost();
        final String clusterProblem = isConnected ? null : "it has no session with the cluster";
        final String databaseProblem = database.awaitsUpgrade()
                ? "it waits for a ledger adapter. If that waits too, " + UpgradeWindow.AWAITS_UPGRADE
                : "PostgreSQL does not answer";
        return new AccountsHealth(
                HealthStatus.upOrDegraded(isConnected && hasDatabase),
                isConnected ? "connected" : String.valueOf(client.status().problem()),
                database.isLost() ? "does not answer" : database.isReady() ? "ready" : "not reached yet",
                mails.status().describe(),
                hasDatabase ? clusterProblem : databaseProblem);
    }

    @Override
    public void close() {
        CloseHelper.closeAll(server, metrics, support, mails, database, client, driver);
    }
}
