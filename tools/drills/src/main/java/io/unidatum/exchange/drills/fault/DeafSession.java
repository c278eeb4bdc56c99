package io.unidatum.exchange.drills.fault;

import io.aeron.cluster.client.AeronCluster;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.protocol.CommandEncoder;
import io.unidatum.exchange.runtime.Daemons;
import io.unidatum.exchange.runtime.Unchecked;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Opens a cluster session that keeps sending time queries and never reads the responses. */
public final class DeafSession implements Fault {
    private static final int QUERIES_PER_BURST = 100;
    private static final long PAUSE_MS = 50;

    private final RunningExchange exchange;
    private final CountDownLatch end = new CountDownLatch(1);
    private ClusterSessions source;
    private AeronCluster session;
    private Thread sender;

    public DeafSession(final RunningExchange exchange) {
        this.exchange = exchange;
    }

    @Override
    public String description() {
        return "a session with the cluster whose responses nobody reads";
    }

    @Override
    public void begin() {
        source = new ClusterSessions(exchange);
        session = source.open();
        sender = Daemons.start("deaf-session", this::sendQueries);
    }

    private void sendQueries() {
        final CommandEncoder query = new CommandEncoder();
        query.clusterTimeQuery();
        Unchecked.await(() -> {
            while (!end.await(PAUSE_MS, TimeUnit.MILLISECONDS)) {
                for (int i = 0; i < QUERIES_PER_BURST; i++) {
                    session.offer(query.buffer(), query.offset(), query.length());
                }
            }
        });
    }

    @Override
    public void heal() {
        end.countDown();
        Unchecked.await(sender::join);
        session.close();
        source.close();
    }
}
