package io.unidatum.exchange.benchmarks.path;

import io.unidatum.exchange.benchmarks.Load;
import io.unidatum.exchange.client.binary.BinaryClient;
import io.unidatum.exchange.client.binary.BinaryFailure;
import io.unidatum.exchange.client.binary.BinaryOutcomeListener;
import io.unidatum.exchange.drills.exchange.ApiKey;
import io.unidatum.exchange.sbe.order.CommandOutcomeDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.session.RejectCode;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A market maker's session over the binary port. */
final class BinaryLoad implements AutoCloseable {
    private static final long LOGON_S = 30;
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(20);

    private final BinaryClient client;
    private final MakerOrders orders = new MakerOrders();

    /** Logs on and places the orders that the first cancels refer to. Open orders are cancelled on disconnect. */
    BinaryLoad(final int port, final ApiKey key) throws InterruptedException {
        client = BinaryClient.launch(
                AccountKeys.binaryLogon(port, key).cancelOnDisconnect(0, 0).name("load-" + key.id()));
        if (!client.awaitLoggedOn(LOGON_S, TimeUnit.SECONDS)) {
            throw new IllegalStateException("no session over the binary port: " + client.status());
        }
        Load.start(lines(1, MakerOrders.BATCH), 0).await();
    }

    /** Creates one line per message in flight, each with {@code batch} commands per message. */
    List<Load.Line> lines(final int messages, final int batch) {
        return Stream.<Load.Line>generate(() -> new Message(batch))
                .limit(messages)
                .toList();
    }

    @Override
    public void close() {
        client.close();
    }

    /** Submits the next commands. Synchronized because the main and client threads both call it at start-up. */
    private synchronized boolean send(final BinaryOutcomeListener[] listeners) {
        final int first = orders.next(listeners.length);
        final int offset = orders.offset(first);
        final int length = orders.offset(first + listeners.length) - offset;
        return listeners.length == 1
                ? client.submit(orders.buffer(), offset, length, TIMEOUT_NS, listeners[0])
                : client.submitBatch(orders.buffer(), offset, length, TIMEOUT_NS, listeners);
    }

    private final class Message extends Load.Line implements BinaryOutcomeListener {
        private final BinaryOutcomeListener[] listeners;

        private Message(final int batch) {
            super(batch);
            listeners = new BinaryOutcomeListener[batch];
            Arrays.fill(listeners, this);
        }

        @Override
        protected boolean send() {
            return BinaryLoad.this.send(listeners);
        }

        @Override
        public void onOutcome(final CommandOutcomeDecoder outcome) {
            answered(outcome.rejectReason() == RejectReason.NONE);
        }

        @Override
        public void onFailure(final BinaryFailure failure, final RejectCode code) {
            failed();
        }
    }
}
