package io.unidatum.exchange.drills.mishap;

import static io.unidatum.exchange.drills.mishap.MishapAsset.ONE;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.anvil.Responder;
import java.io.IOException;

/** A geth at the chain's head starts to index old transactions, and answers {@code eth_syncing} with its progress. */
final class IndexingNode implements Mishap {
    private static final long ACCOUNT = 1_001;

    private final MishapAsset coin;
    private final EvmChain chain;
    private volatile boolean isIndexing;
    private volatile boolean wasAsked;

    IndexingNode(final Stage stage) throws IOException {
        coin = stage.coin();
        chain = new EvmChain(stage, node -> this::respond, coin);
    }

    @Override
    public String promise() {
        return "a node that is only indexing is used";
    }

    @Override
    public Chain chain() {
        return chain;
    }

    @Override
    public void prepare(final Customers customers) throws IOException {
        customers.deposit(ACCOUNT, coin, ONE);
        customers.awaitCredits();
    }

    @Override
    public void strike(final Customers customers) throws IOException {
        isIndexing = true;
        // An adapter asks when it becomes active, at the latest.
        customers.await("the exchange asks whether the node is synchronising", () -> wasAsked);
        customers.deposit(ACCOUNT, coin, 2 * ONE);
        customers.withdraw(ACCOUNT, coin, ONE / 2);
    }

    private ObjectNode respond(final String method, final Object... parameters) throws IOException {
        if (!isIndexing || !"eth_syncing".equals(method)) {
            return chain.node().response(method, parameters);
        }
        wasAsked = true;
        final String height = chain.node().call("eth_blockNumber").asText();
        return Responder.result(JsonNodeFactory.instance
                .objectNode()
                .put("startingBlock", "0x0")
                .put("currentBlock", height)
                .put("highestBlock", height)
                .put("txIndexFinishedBlocks", "0x1")
                .put("txIndexRemainingBlocks", "0x1000000"));
    }
}
