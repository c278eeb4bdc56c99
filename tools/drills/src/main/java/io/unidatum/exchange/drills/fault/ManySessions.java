package io.unidatum.exchange.drills.fault;

import io.aeron.cluster.client.AeronCluster;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.runtime.Daemons;
import io.unidatum.exchange.runtime.Unchecked;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;

/** Opens many idle cluster sessions and keeps them alive. */
public final class ManySessions implements Fault {
    private final RunningExchange exchange;
    private final int count;
    private final List<AeronCluster> sessions = new CopyOnWriteArrayList<>();
    private final CountDownLatch end = new CountDownLatch(1);
    private ClusterSessions source;
    private Thread keeper;

    public ManySessions(final RunningExchange exchange, final int count) {
        this.exchange = exchange;
        this.count = count;
    }

    @Override
    public String description() {
        return count + " needless sessions with the cluster";
    }

    @Override
    public void begin() {
        source = new ClusterSessions(exchange);
        // Start the keep-alives now, or the first session would time out before the last one opens.
        keeper = Daemons.start("sessions", this::keepAlive);
        for (int i = 0; i < count; i++) {
            sessions.add(source.open());
        }
    }

    private void keepAlive() {
        Unchecked.await(() -> {
            while (!end.await(1, TimeUnit.SECONDS)) {
                for (final AeronCluster session : sessions) {
                    session.pollEgress();
                    if (!session.isClosed()) {
                        session.sendKeepAlive();
                    }
                }
            }
        });
    }

    @Override
    public void heal() {
        end.countDown();
        Unchecked.await(keeper::join);
        CloseHelper.quietCloseAll(sessions);
        source.close();
    }
}
