package io.unidatum.exchange.gateway;

import io.unidatum.exchange.client.ClientDriver;
import io.unidatum.exchange.client.ClusterClient;
import io.unidatum.exchange.client.view.ExchangeView;
import io.unidatum.exchange.gateway.core.auth.ApiKeyDirectory;
import io.unidatum.exchange.gateway.core.history.History;
import io.unidatum.exchange.gateway.core.history.OrderBackfiller;
import io.unidatum.exchange.gateway.core.history.OrderFinder;
import io.unidatum.exchange.gateway.core.share.LargeAnswers;
import io.unidatum.exchange.gateway.core.view.ConnectionDirectory;
import io.unidatum.exchange.gateway.core.view.InstrumentDirectory;
import io.unidatum.exchange.gateway.core.view.ReadModel;
import io.unidatum.exchange.gateway.core.view.ReadModelAgent;
import io.unidatum.exchange.gateway.settings.Neighbours;
import io.vertx.core.Vertx;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

/**
 * The gateway's read side: current state from the journal, and older data from PostgreSQL.
 *
 * @param view may be used only on the agent's thread, once that has started.
 * @param history null if PostgreSQL is not configured.
 * @param feed account events for the private streams.
 */
record Views(
        ExchangeView view,
        ReadModelAgent agent,
        ReadModel readModel,
        InstrumentDirectory instruments,
        ApiKeyDirectory apiKeys,
        ConnectionDirectory connections,

        History history,
        LargeAnswers answers,
        OrderFinder orders,
        ViewListener feed) {
    private static final long JOURNAL_END_NS = TimeUnit.SECONDS.toNanos(5);

    /** Creates empty views, which are populated once the agent runs. */
    static Views of(
            final GatewayContext ctx,
            final ClientDriver driver,
            final ClusterClient client,
            final Vertx vertx,
            final StartedParts parts) {
        final InstrumentDirectory instruments = new InstrumentDirectory();
        final ApiKeyDirectory apiKeys = new ApiKeyDirectory();
        final ConnectionDirectory connections = new ConnectionDirectory();
        final ViewListener feed = new ViewListener(instruments, apiKeys, connections);
        final History history = history(ctx.neighbours, instruments, apiKeys, parts);
        final AtomicReference<OrderBackfiller> pastOrders = new AtomicReference<>();
        final ExchangeView view = new ExchangeView(ctx.historyCacheBytes);
        final ReadModelAgent agent = new ReadModelAgent(
                ctx.members,
                driver.aeronDirectoryName(),
                ctx.ownHost,
                view,
                EventLoops.of(vertx),
                loaded -> {
                    feed.onLoaded(loaded.listener(feed));
                    return pastOrders.get().onLoaded(loaded);
                },
                () -> client.journalEnd(JOURNAL_END_NS),
                ctx.key.publicKeyHex());
        final LargeAnswers answers = parts.keep(new LargeAnswers(apiKeys::firmOf));
        answers.paceWhile(agent::isTrading);
        if (history != null) {
            history.paceWhile(agent::isTrading);
        }
        final ReadModel readModel = new ReadModel(agent, apiKeys::firmOf, answers);
        instruments.completeWhen(readModel::hasCaughtUp);
        apiKeys.completeWhen(readModel::hasCurrentKeys);
        connections.completeWhen(readModel::hasCaughtUp);
        pastOrders.set(new OrderBackfiller(readModel, history));
        return new Views(
                view,
                agent,
                readModel,
                instruments,
                apiKeys,
                connections,
                history,
                answers,
                new OrderFinder(readModel, history, ctx.limits.readWait),
                feed);
    }

    private static History history(
            final Neighbours neighbours,
            final InstrumentDirectory instruments,
            final ApiKeyDirectory apiKeys,
            final StartedParts parts) {
        if (neighbours.postgresUrl.isEmpty()) {
            return null;
        }
        return parts.keep(new History(
                neighbours.postgresUrl,
                neighbours.postgresUser,
                neighbours.postgresPassword,
                instruments,
                apiKeys::firmOf));
    }
}
