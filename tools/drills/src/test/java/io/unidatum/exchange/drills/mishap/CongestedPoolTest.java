package io.unidatum.exchange.drills.mishap;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.anvil.EthereumDevnet;
import io.unidatum.exchange.drills.mishap.CongestedPool.Winner;
import io.unidatum.exchange.testing.Needs;
import io.unidatum.exchange.testing.Slow;
import io.unidatum.exchange.testing.Tool;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

@Needs(Tool.ANVIL)
@Slow
class CongestedPoolTest {
    private static final long GWEI = 1_000_000_000;

    private static EthereumDevnet node;

    @BeforeAll
    static void start() throws IOException {
        node = EthereumDevnet.launch(Tool.ANVIL.path(), "--no-mining");
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    void shouldMineOnlyAReplacementThatRaisesBothFeesByATenth() throws IOException {
        final CongestedPool pool = new CongestedPool(node::response, Winner.REPLACEMENT);
        final SignedTransaction first = sign(0, 10, 100);
        final SignedTransaction replacement = sign(0, 11, 110);
        pool.congest();

        assertThat(error(pool, first)).isEmpty();
        assertThat(error(pool, first)).isEqualTo("already known");
        assertThat(error(pool, sign(0, 10, 200))).isEqualTo("replacement transaction underpriced");
        assertThat(error(pool, sign(0, 20, 109))).isEqualTo("replacement transaction underpriced");
        assertThat(isMined(first)).isFalse();
        assertThat(error(pool, replacement)).isEmpty();
        assertThat(isMined(replacement)).isTrue();
    }

    @Test
    void shouldMineTheFirstVersionAlthoughItAcceptsTheReplacement() throws IOException {
        final CongestedPool pool = new CongestedPool(node::response, Winner.FIRST_VERSION);
        final SignedTransaction first = sign(1, 10, 100);
        final SignedTransaction replacement = sign(1, 20, 200);
        final SignedTransaction ofAnotherSender = sign(2, 30, 300);
        pool.congest();

        assertThat(error(pool, first)).isEmpty();
        assertThat(error(pool, ofAnotherSender)).isEmpty();
        assertThat(pool.replacements()).isZero();
        assertThat(error(pool, replacement)).isEmpty();
        assertThat(isMined(first)).isTrue();
        assertThat(error(pool, replacement)).contains("nonce too low");

        assertThat(isMined(ofAnotherSender)).isFalse();
        pool.drain();
        assertThat(isMined(ofAnotherSender)).isTrue();
    }

    /** Has anvil sign the first transaction of one of its accounts. The fees are in gwei. */
    private static SignedTransaction sign(final int account, final long priorityFee, final long maxFee)
            throws IOException {
        final String sender = node.call("eth_accounts").get(account).asText();
        final Map<String, String> fields = Map.of(
                "from",
                sender,
                "to",
                sender,
                "nonce",
                "0x0",
                "gas",
                "0x5208",
                "maxPriorityFeePerGas",
                "0x" + Long.toHexString(priorityFee * GWEI),
                "maxFeePerGas",
                "0x" + Long.toHexString(maxFee * GWEI));
        final SignedTransaction signed =
                SignedTransaction.parse(node.call("eth_signTransaction", fields).asText());
        assertThat(signed.sender()).isEqualToIgnoringCase(sender);
        return signed;
    }

    private static String error(final CongestedPool pool, final SignedTransaction transaction) throws IOException {
        return pool.respond("eth_sendRawTransaction", transaction.raw())
                .at("/error/message")
                .asText();
    }

    private static boolean isMined(final SignedTransaction transaction) throws IOException {
        node.mine(1);
        final JsonNode receipt = node.call("eth_getTransactionReceipt", transaction.id());
        return receipt.hasNonNull("blockNumber");
    }
}
