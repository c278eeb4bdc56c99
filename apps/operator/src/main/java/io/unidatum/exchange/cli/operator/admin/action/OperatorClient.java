package io.unidatum.exchange.cli.operator.admin.action;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.settings.BindSettings;
import io.unidatum.exchange.cli.settings.ClusterSettings;
import io.unidatum.exchange.cli.settings.DataSettings;
import io.unidatum.exchange.cli.settings.OperatorSettings;
import io.unidatum.exchange.client.BalancesPage;
import io.unidatum.exchange.client.ClientDriver;
import io.unidatum.exchange.client.ClientDriverContext;
import io.unidatum.exchange.client.ClusterClient;
import io.unidatum.exchange.client.ClusterClientContext;
import io.unidatum.exchange.client.ClusterClientStatus;
import io.unidatum.exchange.client.CommandResult;
import io.unidatum.exchange.protocol.CommandRules;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.runtime.Ed25519Key;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.order.FirmMassCancelDecoder;
import io.unidatum.exchange.sbe.order.KillSwitchDecoder;
import io.unidatum.exchange.sbe.order.MassCancelDecoder;
import io.unidatum.exchange.sbe.order.RecordStateHashDecoder;
import io.unidatum.exchange.sbe.order.SetInstrumentStatusDecoder;
import io.unidatum.exchange.sbe.order.SetInstrumentTermsDecoder;
import io.unidatum.exchange.sbe.order.SetListingDecoder;
import java.security.SecureRandom;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.UnsafeBuffer;

/** A cluster session authenticated with an operator's key. Thread safe. */
public class OperatorClient implements AutoCloseable {
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(15);
    private static final long POLL_MS = 10;

    /** The time allowed for a command whose work grows with the exchange, such as cancelling millions of orders. */
    private static final long BULK_TIMEOUT_NS = TimeUnit.MINUTES.toNanos(2);

    private static final Set<Integer> BULK_COMMANDS = Set.of(
            MassCancelDecoder.TEMPLATE_ID,
            FirmMassCancelDecoder.TEMPLATE_ID,
            KillSwitchDecoder.TEMPLATE_ID,
            SetInstrumentStatusDecoder.TEMPLATE_ID,
            SetListingDecoder.TEMPLATE_ID,
            SetInstrumentTermsDecoder.TEMPLATE_ID,
            RecordStateHashDecoder.TEMPLATE_ID);

    /** Maximum length of an encoded command in bytes. */
    static final int MAX_LENGTH = CommandRules.MAX_LENGTH;

    private final SecureRandom random = new SecureRandom();
    private final ClientDriver driver;
    private final ClusterClient client;

    /** The nodes to ask for the encoding version before the next command; null if no check is due. */
    private volatile List<MemberEndpoints> unchecked;

    OperatorClient(final ClientDriver driver, final ClusterClient client) {
        this.driver = driver;
        this.client = client;
    }

    /**
     * Opens a session using the given settings.
     *
     * @throws UserError if there is no key, or the cluster cannot be reached in time.
     */
    public static OperatorClient connect(
            final DataSettings data,
            final OperatorSettings operator,
            final ClusterSettings cluster,
            final BindSettings network) {
        return connect(operator.key(data), cluster.members(), network.ownHost(), TIMEOUT_NS);
    }

    /**
     * Opens a session.
     *
     * @param timeoutNs how long to wait for the cluster.
     * @throws UserError if the cluster cannot be reached in time.
     */
    public static OperatorClient connect(
            final Ed25519Key key, final List<MemberEndpoints> members, final String egressHost, final long timeoutNs) {
        final OperatorClient operator = open(key, members, egressHost);
        try {
            operator.awaitConnected(timeoutNs);
            operator.awaitClusterTime(timeoutNs);
        } catch (final RuntimeException ex) {
            operator.close();
            throw ex;
        }
        return operator;
    }

    /** Opens a session without blocking. It connects and reconnects in the background. */
    public static OperatorClient open(
            final Ed25519Key key, final List<MemberEndpoints> members, final String egressHost) {
        final ClientDriver driver = ClientDriver.launch(new ClientDriverContext());
        final ClusterClient client;
        try {
            final ClusterClientContext ctx = new ClusterClientContext();
            ctx.members = members;
            ctx.key = key;
            ctx.driver = driver;
            ctx.egressHost = egressHost;
            ctx.threadName = "operator";
            client = ClusterClient.launch(ctx);
        } catch (final RuntimeException ex) {
            driver.close();
            throw ex;
        }
        final OperatorClient operator = new OperatorClient(driver, client);
        operator.unchecked = members;
        return operator;
    }

    /** Allows commands below the lowest version that is served, which only a setup or an upgrade may send. */
    public final OperatorClient atAnyVersion() {
        unchecked = null;
        return this;
    }

    public ClusterClientStatus status() {
        return client.status();
    }

    /** Returns the estimated cluster time, in ns since the epoch. */
    public long clusterTimeNs() {
        return live().client.clusterTimeNs();
    }

    public boolean isDryRun() {
        return false;
    }

    /** Returns a session that reaches the cluster even in a dry run, for commands that change nothing. */
    public OperatorClient live() {
        return this;
    }

    /** Signs commands at once, so that they do not overtake each other: see {@link ClusterClient#requireProofs}. */
    public void requireProofs() {
        live().client.requireProofs();
    }

    /**
     * Sends a command. The future completes with the result, whether the command is accepted or rejected.
     *
     * @throws UserError if the exchange's data awaits its upgrade.
     */
    public CompletableFuture<CommandResult> send(final AdminRequest request) {
        final List<MemberEndpoints> members = unchecked;
        final ClusterClientStatus session = status();
        // A session counts as disconnected after a short silence, but would still deliver the command.
        if (members != null && session.leaderMemberId() >= 0) {
            VersionInUse.requireServed(members, session);
            if (session.connected()) {
                unchecked = null;
            }
        }
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[MAX_LENGTH]);
        final long validUntil = client.clusterTimeNs() + TIMEOUT_NS;
        final int length = request.encode(buffer, random.nextLong(), random.nextLong(), validUntil);
        final boolean isBulk = BULK_COMMANDS.contains(
                new MessageHeaderDecoder().wrap(buffer, 0).templateId());
        return client.send(buffer, 0, length, isBulk && status().connected() ? BULK_TIMEOUT_NS : TIMEOUT_NS);
    }

    /**
     * Requests a page of balances and waits for it.
     *
     * @param cursor 0 for the first page, otherwise the cursor returned with the previous page.
     * @throws IllegalStateException if there is no response.
     */
    public BalancesPage balances(final long cursor) {
        try {
            return client.balances(cursor, TIMEOUT_NS).join();
        } catch (final CompletionException ex) {
            throw new IllegalStateException(String.valueOf(ex.getCause().getMessage()), ex.getCause());
        }
    }

    /**
     * Asks the leader for the sequence of its last event.
     *
     * @throws UserError if there is no response.
     */
    public long journalEnd() {
        try {
            return live().client.journalEnd(TIMEOUT_NS).join();
        } catch (final CompletionException ex) {
            throw new UserError("the cluster does not answer: " + ex.getCause().getMessage());
        }
    }

    /** Requests a snapshot on all members. The future completes when the leader has accepted the request. */
    public CompletableFuture<Void> requestSnapshot() {
        return client.requestSnapshot(TIMEOUT_NS);
    }

    @Override
    public void close() {
        client.close();
        driver.close();
    }

    /** A deadline by this machine's clock is refused while the exchange's time is far from it. */
    private void awaitClusterTime(final long timeoutNs) {
        try {
            client.journalEnd(timeoutNs).join();
        } catch (final CompletionException ex) {
            throw new UserError("the cluster accepted a session, but does not answer on it; nothing was sent");
        }
    }

    private void awaitConnected(final long timeoutNs) {
        final long deadlineNs = System.nanoTime() + timeoutNs;
        while (!client.status().connected()) {
            if (System.nanoTime() > deadlineNs) {
                throw new UserError(
                        "the cluster does not answer (" + client.status().problem()
                                + "): is it running, and are CLUSTER_HOSTS and CLUSTER_BASE_PORT right?");
            }
            try {
                Thread.sleep(POLL_MS);
            } catch (final InterruptedException ex) {
                Thread.currentThread().interrupt();
                throw new UserError("interrupted");
            }
        }
    }
}
