package io.unidatum.exchange.custody;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.unidatum.exchange.anvil.FaultyNode;
import io.unidatum.exchange.anvil.Responder;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.math.BigInteger;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The first sweep stays in the pool for ever. As in geth, only a tip that is 10% higher replaces it. */
@Slow
class SweepReplacementTest extends PayingHarness {
    private static final String SWEPT = "SELECT count(swept_height) FROM network_deposits";

    /** The tip follows the type, the list header, the chain id, nonce 0 and its own length. */
    private static final int TIP = "0x02f8xx827a6980xx".length();

    private final AtomicInteger underpriced = new AtomicInteger();
    private volatile String stuck;

    @AutoClose
    private FaultyNode node;

    @BeforeEach
    void sendASweepThatIsNotMined() throws Exception {
        node = new FaultyNode(this::respond);
        restart("", node.url());
        backUp();
        anvil.pay(address(ALICE), ETHER);
        mineUntil(() -> stuck != null, true);
    }

    @Test
    void shouldRememberTheSweepsPriceAfterARestart() throws Exception {
        restart("\"replace_after_s\": 0,", node.url());

        mineUntil(SWEPT, "1");

        assertThat(underpriced).hasValue(0);
        assertReconciled();
    }

    /** The same happens to a sweep that an earlier version sent, since that did not store its sweeps. */
    @Test
    void shouldOutbidASweepThatTheDatabaseLacks() throws Exception {
        restore();

        mineUntil(SWEPT, "1");

        assertThat(underpriced).hasPositiveValue();
        assertReconciled();
    }

    private ObjectNode respond(final String method, final Object... parameters) throws IOException {
        if ("eth_maxPriorityFeePerGas".equals(method)) {
            return Responder.result(new TextNode("0x3b9aca00"));
        }
        if (!"eth_sendRawTransaction".equals(method)) {
            return anvil.response(method, parameters);
        }
        final String transaction = parameters[0].toString();
        if (stuck == null || stuck.equals(transaction)) {
            stuck = transaction;
            return Responder.result(anvil.call("web3_sha3", transaction));
        }
        if (tip(transaction) * 10 < tip(stuck) * 11) {
            underpriced.incrementAndGet();
            return Responder.error(Responder.SERVER_ERROR, "replacement transaction underpriced");
        }
        return anvil.response(method, parameters);
    }

    private static long tip(final String transaction) {
        final int bytes = Integer.parseInt(transaction.substring(TIP - 2, TIP), 16) - 0x80;
        return new BigInteger(transaction.substring(TIP, TIP + 2 * bytes), 16).longValueExact();
    }
}
