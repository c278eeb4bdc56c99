package io.unidatum.exchange.drills.fault;

import io.unidatum.exchange.client.binary.BinaryClient;
import io.unidatum.exchange.client.binary.BinaryClientContext;
import io.unidatum.exchange.client.binary.BinaryClientStatus;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.runtime.Unchecked;
import io.unidatum.exchange.runtime.verdict.Verdict;
import java.util.concurrent.TimeUnit;

/**
 * Drops everything that the nodes send to the second of two gateways. Its clients can still reach it, and for a while
 * it can still send their commands. An idle binary client must move to the other gateway.
 */
public final class GatewayCutOff implements Fault {
    /** An account reserved for this fault's client. */
    private static final long ACCOUNT = 1_088;

    private static final long LOGON_TIMEOUT_S = 30;

    private final RunningExchange exchange;
    private final NodeNetwork network;
    private BinaryClient client;

    public GatewayCutOff(final RunningExchange exchange, final NodeNetwork network) {
        this.exchange = exchange;
        this.network = network;
    }

    @Override
    public String description() {
        return "gateway-" + NodeNetwork.GATEWAY_COPY + " hears nothing from the nodes";
    }

    @Override
    public void begin() {
        client = BinaryClient.launch(new BinaryClientContext()
                .gateways(exchange.binaryGateways(NodeNetwork.GATEWAY_COPY))
                .testAccount(ACCOUNT)
                .name("binary-" + ACCOUNT));
        Unchecked.await(() -> client.awaitLoggedOn(LOGON_TIMEOUT_S, TimeUnit.SECONDS));
        network.cutGateway(true);
    }

    @Override
    public void check(final Verdict verdict) {
        final BinaryClientStatus status = client.status();
        verdict.check(
                "a binary client leaves a gateway that is cut off",
                status.loggedOn() && status.gateway().port() != exchange.ports().binary(NodeNetwork.GATEWAY_COPY),
                description() + ": " + status);
    }

    @Override
    public void heal() {
        client.close();
        network.cutGateway(false);
    }

    @Override
    public boolean endsSessions() {
        return true;
    }
}
