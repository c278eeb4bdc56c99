package io.unidatum.exchange.drills.alarm;

import io.unidatum.exchange.anvil.AwkwardToken;
import io.unidatum.exchange.anvil.EthereumDevnet;
import io.unidatum.exchange.drills.exchange.Await;
import io.unidatum.exchange.drills.exchange.LedgerQueries;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.List;

/** Alert cases for an Ethereum node outage, a reorg that drops a deposit, and a frozen deposit address. */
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
                        target -> new LedgerQueries(target.exchange())
                                .execute("UPDATE network_deposits SET state = 'written_off' WHERE state = 'lost'"))
                .needs(AlarmTestExchange.Need.ETHEREUM);
    }

    static AlarmCase frozenDeposit() {
        return AlarmCase.when(
                        "a token arrives at a frozen deposit address",
                        target -> {
                            token(target).freeze(tokenAddress(target), true);
                            token(target).mint(tokenAddress(target), BigInteger.TEN.pow(8));
                        },
                        "ItemsHeld")
                .follow("`exchange admin held list` says why", target -> target.operate(0, "admin", "held", "list"))
                .follow("Remove the cause, and the item is retried", target -> token(target)
                        .freeze(tokenAddress(target), false))
                .needs(AlarmTestExchange.Need.ETHEREUM);
    }

    private static AwkwardToken token(final AlarmTestExchange target) throws IOException {
        return AwkwardToken.install(target.exchange().ethereum().orElseThrow(), EthereumDevnet.TOKEN);
    }

    private static String tokenAddress(final AlarmTestExchange target) {
        final RunningExchange exchange = target.exchange();
        return exchange.getJson(exchange.restUrl(0) + "/api/v1/account/deposit-address?asset=USD")
                .path("address")
                .asText();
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
