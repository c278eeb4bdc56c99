package io.unidatum.exchange.apitests.fix;

import io.unidatum.exchange.apitests.fixtures.Books;
import io.unidatum.exchange.client.ClusterClient;
import io.unidatum.exchange.client.ClusterClientContext;
import io.unidatum.exchange.client.view.ExchangeView;
import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.gateway.core.account.AccountChange;
import io.unidatum.exchange.gateway.core.account.AccountFeed;
import io.unidatum.exchange.gateway.core.account.Execution;
import io.unidatum.exchange.gateway.core.account.Executions;
import io.unidatum.exchange.gateway.core.account.Following;
import io.unidatum.exchange.gateway.core.history.History;
import io.unidatum.exchange.gateway.core.view.InstrumentDirectory;
import io.unidatum.exchange.gateway.core.view.InstrumentInfo;
import io.unidatum.exchange.gateway.core.view.OrderRecord;
import io.unidatum.exchange.gateway.core.view.ReadModel;
import io.unidatum.exchange.gateway.core.view.ReadModelAgent;
import io.unidatum.exchange.gateway.protocol.fix.message.ReportWriter;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.agrona.CloseHelper;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.SleepingMillisIdleStrategy;

/** Runs the gateway's execution feed without the rest of the gateway. Thread safe. */
final class FollowedAccounts implements AutoCloseable {
    private final ClusterClient client;
    private final History history;
    private final AccountFeed feed = new AccountFeed();
    private final Executions executions;
    private final AgentRunner runner;

    FollowedAccounts(final ExchangeTestCluster cluster, final Books books, final List<InstrumentInfo> known) {
        final InstrumentDirectory instruments = new InstrumentDirectory();
        instruments.replace(known);
        final ClusterClientContext ctx = new ClusterClientContext();
        ctx.members = cluster.members();
        ctx.key = cluster.gatewayKey();
        ctx.aeronDirectoryName = cluster.clientAeronDirectoryName();
        client = ClusterClient.launch(ctx);
        history = new History(books.postgresUrl(), "postgres", "", instruments, account -> account);
        final AtomicReference<ReadModel> readModel = new AtomicReference<>();
        executions = Executions.of(
                feed, history, instruments, task -> readModel.get().execute(task));
        final ReadModelAgent agent = new ReadModelAgent(
                cluster.members(),
                cluster.clientAeronDirectoryName(),
                "127.0.0.1",
                new ExchangeView(),
                List.of(),
                loaded -> {
                    feed.onLoaded(loaded.listener(feed));
                    return CompletableFuture.completedFuture(null);
                },
                () -> client.journalEnd(TimeUnit.SECONDS.toNanos(5)),
                cluster.gatewayKey().publicKeyHex());
        readModel.set(new ReadModel(agent, account -> account, null));
        runner = new AgentRunner(new SleepingMillisIdleStrategy(1), Throwable::printStackTrace, null, agent);
        AgentRunner.startOnThread(runner);
    }

    /** Subscribes to the changes after a position. */
    Told follow(final Set<Long> accounts, final long afterPosition) {
        final Told told = new Told();
        told.following = executions.followAll(accounts, false, afterPosition, told::add, () -> true);
        return told;
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(runner, history, client);
    }

    /** The changes that one subscriber has received, in order of arrival. */
    static final class Told implements AutoCloseable {
        private final List<AccountChange> changes = new CopyOnWriteArrayList<>();
        private Following following;

        private void add(final AccountChange change) {
            changes.add(change);
        }

        List<AccountChange> changes() {
            return List.copyOf(changes);
        }

        boolean hasOrder(final long orderId) {
            return changes.stream()
                    .anyMatch(change -> change instanceof Execution execution
                            && execution.order().orderId() == orderId);
        }

        /** Formats changes as clients receive them. */
        static List<String> texts(final List<AccountChange> changes) {
            return changes.stream()
                    .map(change -> change instanceof Execution execution
                            ? ReportWriter.of(execution).toString().replace('\u0001', '|') + termsOf(execution)
                            // PostgreSQL stores times with microsecond precision.
                            : change.toString().replaceFirst("(timeNs=[0-9]+)[0-9]{3}\\b", "$1"))
                    .toList();
        }

        /** Returns what FIX does not report, or reports only for some orders. */
        private static String termsOf(final Execution execution) {
            final OrderRecord order = execution.order();
            return order.spec().toBuilder().expireTime(0).build() + " triggered at "
                    + TimeUnit.NANOSECONDS.toMicros(order.state().triggeredNs());
        }

        @Override
        public void close() {
            following.close();
        }
    }
}
