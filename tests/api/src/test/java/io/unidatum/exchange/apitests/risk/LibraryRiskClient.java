package io.unidatum.exchange.apitests.risk;

import io.unidatum.exchange.apitests.fixtures.BinaryTrader;
import io.unidatum.exchange.client.binary.BinaryClientContext;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.agrona.concurrent.UnsafeBuffer;

/** The binary port's client library, with a window that its orders fill. */
final class LibraryRiskClient implements RiskClient {
    private static final int WINDOW = 4;

    private final List<CompletableFuture<BinaryTrader.Result>> orders = new ArrayList<>();
    private final BinaryTrader trader;
    private final long account;

    LibraryRiskClient(final int port, final long account) throws InterruptedException {
        this.account = account;
        trader = new BinaryTrader(new BinaryClientContext().testAccount(account).windowSize(WINDOW), port).loggedOn();
    }

    @Override
    public void sendOrders(final boolean asQuotes) {
        for (int id = 1; id <= WINDOW; id++) {
            orders.add(trader.submit(BinaryRiskClient.order(account, id, asQuotes)));
        }
    }

    @Override
    public CompletableFuture<String> send(final Command command) {
        final UnsafeBuffer message = BinaryRiskClient.command(account, command);
        try {
            return (command == Command.CANCEL_BATCH
                            ? trader.submitBatch(message).get(0)
                            : trader.submit(message))
                    .thenApply(result -> result.reason() == RejectReason.NONE ? ACCEPTED : result.toString());
        } catch (final AssertionError notTaken) {
            return CompletableFuture.completedFuture("refused by the client");
        }
    }

    @Override
    public void awaitOrders() {
        orders.forEach(CompletableFuture::join);
    }

    @Override
    public void close() {
        trader.client().abandon();
    }
}
