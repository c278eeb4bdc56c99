package io.unidatum.exchange.drills.judge;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.anvil.EthereumDevnet;
import io.unidatum.exchange.drills.load.DepositTarget;
import io.unidatum.exchange.drills.load.DepositTarget.Credit;
import io.unidatum.exchange.drills.load.NonStandardDeposits;
import io.unidatum.exchange.drills.load.RandomContracts;
import io.unidatum.exchange.testing.Needs;
import io.unidatum.exchange.testing.Slow;
import io.unidatum.exchange.testing.Tool;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the chains drill's deposit generators and balance judge against an Ethereum node, without an exchange. */
@Needs(Tool.ANVIL)
@Slow
class BalanceJudgeTest {
    private static final BigInteger ETHER = BigInteger.TEN.pow(18);
    private static final long ONE = 100_000_000;

    private EthereumDevnet node;
    private BalanceJudge judge;

    @BeforeEach
    void start() throws IOException {
        node = EthereumDevnet.launch(Tool.ANVIL.path(), "--auto-impersonate");
        judge = new BalanceJudge(node);
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void shouldCountDepositsThatWereSweptButNoGasFunding() throws IOException {
        final String address = address(1);
        final String wallet = address(2);
        node.pay(wallet, ETHER);
        node.pay(address, ETHER);
        node.mint(address, BigInteger.valueOf(3_000_000));
        node.call("evm_setAutomine", false);
        final String half = "0x" + ETHER.shiftRight(1).toString(16);
        final String transfer = "0xa9059cbb" + "0".repeat(24) + wallet.substring(2) + "%064x".formatted(2_000_000);
        node.call("eth_sendTransaction", Map.of("from", wallet, "to", address, "value", "0x1000000000000"));
        node.call("eth_sendTransaction", Map.of("from", address, "to", wallet, "value", half));
        node.call("eth_sendTransaction", Map.of("from", address, "to", EthereumDevnet.TOKEN, "data", transfer));
        node.mine(1);
        assertThat(node.balance(wallet, true)).isPositive();

        final List<DepositTarget> targets = List.of(
                new DepositTarget(1, address, "ETH", null, Credit.ALL),
                new DepositTarget(1, address, "USD", EthereumDevnet.TOKEN, Credit.ALL_OR_HELD));
        final Set<String> held = Set.of("1 ETH", "1 USD");
        assertThat(judge.violations(targets, Map.of("1 ETH", ONE, "1 USD", 3 * ONE), Set.of()))
                .isEmpty();
        assertThat(judge.violations(targets, Map.of("1 ETH", ONE), held)).isEmpty();
        assertThat(judge.violations(targets, Map.of("1 ETH", ONE - 1), Set.of()))
                .hasSize(2);
        assertThat(judge.violations(targets, Map.of("1 ETH", ONE + 1, "1 USD", 3 * ONE + 1, "2 ETH", 1L), held))
                .hasSize(3);
    }

    @Test
    void shouldCatchAnExchangeThatCreditsEveryFrameAndEvent() throws IOException {
        assertThat(new RandomContracts(7, List.of(address(1)), true).next())
                .isEqualTo(new RandomContracts(7, List.of(address(1)), true).next());
        final NonStandardDeposits deposits = new NonStandardDeposits(node, BalanceJudgeTest::address, 7);
        node.call("evm_setAutomine", false);
        final List<JsonNode> frames = new ArrayList<>();
        for (int round = 0; round < 30; round++) {
            deposits.send();
            node.mine(1);
            node.call("debug_traceBlockByNumber", "latest", Map.of("tracer", "callTracer"))
                    .forEach(trace -> flatten(trace.path("result"), frames));
        }
        assertThat(frames)
                .extracting(frame -> frame.path("type").asText())
                .contains("CALL", "CALLCODE", "DELEGATECALL", "STATICCALL", "CREATE", "SELFDESTRUCT");

        final Map<String, Long> gullible = new HashMap<>();
        for (final DepositTarget target : deposits.targets()) {
            gullible.put(target.key(), target.contract() == null ? paidByFrames(target, frames) : 6 * 50 * ONE);
        }
        assertThat(judge.received(deposits.targets()).values())
                .filteredOn(amount -> amount > 0)
                .hasSizeGreaterThan(25);
        assertThat(String.join("\n", judge.violations(deposits.targets(), gullible, Set.of())))
                .contains("asset=ETH", "asset=CHARGES", "credit=NONE")
                .doesNotContain("asset=PAUSES", "asset=REBASES");
    }

    private static long paidByFrames(final DepositTarget target, final List<JsonNode> frames) {
        return frames.stream()
                .filter(frame -> target.address().equals(frame.path("to").asText()) && !frame.has("error"))
                .mapToLong(frame -> target.amount(
                        new BigInteger(frame.path("value").asText().substring(2), 16)))
                .sum();
    }

    private static void flatten(final JsonNode frame, final List<JsonNode> frames) {
        frames.add(frame);
        frame.path("calls").forEach(call -> flatten(call, frames));
    }

    private static String address(final long account) {
        return "0xdd%038x".formatted(account);
    }
}
