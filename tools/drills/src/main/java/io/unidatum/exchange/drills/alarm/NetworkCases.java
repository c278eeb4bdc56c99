package io.unidatum.exchange.drills.alarm;

import io.unidatum.exchange.anvil.EthereumDevnet;
import io.unidatum.exchange.drills.exchange.Await;
import io.unidatum.exchange.drills.exchange.Database;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.List;

/** An Ethereum node that is dead, and one that forgets blocks. */
final class NetworkCases {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private NetworkCases() {}

    static AlarmCase deadNode() {
        return AlarmCase.when(
                        "kill -9 of the Ethereum node", target -> target.killOnly("ethereum-devnet"), "NetworkDegraded")
                .follow("start the node, or connect it to others", AlarmTestExchange::heal)
                .needs(AlarmTestExchange.Need.ETHEREUM);
    }

    static AlarmCase droppedDeposit() {
        return AlarmCase.when("a credited deposit's block is dropped", NetworkCases::drop, "NetworkAlarm")
                .follow(
                        "UPDATE network_deposits SET state = 'written_off' WHERE state = 'lost'",
                        target -> new Database(target.exchange())
                                .execute("UPDATE network_deposits SET state = 'written_off' WHERE state = 'lost'"))
                .needs(AlarmTestExchange.Need.ETHEREUM);
    }

    private static void drop(final AlarmTestExchange target) throws IOException {
        final RunningExchange exchange = target.exchange();
        final EthereumDevnet node = exchange.ethereum().orElseThrow();
        final String account = exchange.restUrl(0) + "/api/v1/account/";
        final String address = exchange.getJson(account + "deposit-address?asset=ETH")
                .path("address")
                .asText();
        node.mine(5);
        node.pay(address, BigInteger.TEN.pow(18));
        Await.until("a credited deposit", TIMEOUT, () -> exchange.getJson(account + "deposits?limit=1")
                .at("/deposits/0/status")
                .asText()
                .equals("credited"));
        node.call("anvil_reorg", 2, List.of());
    }
}
