package io.unidatum.exchange.benchmarks.cluster;

import io.unidatum.exchange.benchmarks.Cleanup;
import io.unidatum.exchange.client.ClientDriver;
import io.unidatum.exchange.client.ClusterClient;
import io.unidatum.exchange.client.CommandResult;
import io.unidatum.exchange.fixtures.cluster.TestCommands;
import io.unidatum.exchange.protocol.Decimal8;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.runtime.Ed25519Key;
import io.unidatum.exchange.sbe.common.Role;
import io.unidatum.exchange.sbe.common.Side;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Fills one market with resting bids at random prices, and trades against them. */
final class RestingOrders {
    private static final int BASE = 1;
    private static final int QUOTE = 2;
    private static final long MARKET = 1;
    private static final long SELLER = 1000;
    private static final int BUYERS = 100;
    private static final int LEVELS = 10_000;
    private static final int WINDOW = 1000;
    private static final long TICK = Decimal8.ONE / 100;
    private static final long LOWEST_PRICE = 10 * Decimal8.ONE;
    private static final long FUNDS = 100_000_000 * Decimal8.ONE;

    /**
     * The validity period of the orders that fill the book. It is short so that their request ids have expired by the
     * end of the warm-up.
     */
    private static final long FILL_VALID_NS = TimeUnit.SECONDS.toNanos(5);

    private static final long VALID_NS = TimeUnit.SECONDS.toNanos(28);

    private final Ed25519Key operatorKey = Ed25519Key.generate();
    private final Ed25519Key gatewayKey = Ed25519Key.generate();
    private final SplittableRandom random = new SplittableRandom(1);
    private ClusterClient operator;
    private ClusterClient gateway;
    private boolean isSelling;

    void connect(final NodeCluster cluster, final ClientDriver driver, final Cleanup cleanup) throws IOException {
        operator = cleanup.add(Session.connect(cluster, driver, operatorKey));
        gateway = cleanup.add(Session.connect(cluster, driver, gatewayKey));
    }

    void fill(final int orders) {
        operate(TestCommands.genesis(operatorKey.publicKey(), 1_000, 2_000));
        operate(TestCommands.setPrincipal(gatewayKey.publicKey(), Role.GATEWAY, true));
        operate(TestCommands.createAsset(BASE, "DEC"));
        operate(TestCommands.createAsset(QUOTE, "USD"));
        operate(TestCommands.createInstrument(MARKET, "DEC/USD", BASE, QUOTE, TICK, TICK, FUNDS));
        for (long account = SELLER; account <= SELLER + BUYERS; account++) {
            operate(TestCommands.createAccount(account));
            operate(TestCommands.deposit(account, account == SELLER ? BASE : QUOTE, FUNDS));
        }
        operate(TestCommands.setEncodingVersion(EncodingVersions.LAST));

        final Queue<CompletableFuture<CommandResult>> inFlight = new ArrayDeque<>();
        for (int i = 0; i < orders; i++) {
            if (inFlight.size() == WINDOW) {
                Session.check(inFlight.remove().join());
            }
            inFlight.add(Session.send(gateway, bid().buffer(), FILL_VALID_NS));
        }
        inFlight.forEach(result -> Session.check(result.join()));
    }

    /** Alternately fills the best bid and places a new one, and waits for the response. */
    void trade() {
        isSelling = !isSelling;
        final TestCommands.Command order =
                isSelling ? TestCommands.limitOrder(SELLER, MARKET, Side.SELL, LOWEST_PRICE, Decimal8.ONE) : bid();
        Session.check(Session.send(gateway, order.buffer(), VALID_NS).join());
    }

    CompletableFuture<?> requestSnapshot() {
        return operator.requestSnapshot(VALID_NS);
    }

    private TestCommands.Command bid() {
        return TestCommands.limitOrder(
                SELLER + 1 + random.nextInt(BUYERS),
                MARKET,
                Side.BUY,
                LOWEST_PRICE + TICK * random.nextInt(LEVELS),
                Decimal8.ONE);
    }

    private void operate(final TestCommands.Command command) {
        Session.check(Session.send(operator, command.buffer(), VALID_NS).join());
    }
}
