package io.unidatum.exchange.devnet;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Set;

/** Defines coin creation: block rewards, and the special senders that need no signature, nonce or balance. */
final class Minting {
    /** Sender names that any client may use to mint coins. */
    static final Set<String> MINTERS = Set.of("system", "genesis", "coinbase", "mining_reward");

    private static final long FIRST_REWARD = 50;
    private static final int HALVING_INTERVAL = 100_000;
    private static final long GENESIS_TIME = 1_700_000_000L;

    private Minting() {}

    /** Returns the block reward at a height, in base units. */
    static long reward(final int height) {
        return FIRST_REWARD >> height / HALVING_INTERVAL;
    }

    /** The first transaction of each block. */
    static Transaction coinbase(final int height, final String validator, final long timestamp) {
        final ObjectNode body = body("system", validator, reward(height), timestamp);
        body.putObject("metadata").put("type", "coinbase").put("block_height", height);
        return Transaction.of(body);
    }

    /** The one transaction of the genesis block. */
    static Transaction genesis() {
        final ObjectNode body = body("genesis", "genesis", 0, GENESIS_TIME);
        body.putObject("metadata").put("message", "DeCoin Genesis Block");
        return Transaction.of(body);
    }

    private static ObjectNode body(
            final String sender, final String recipient, final long amount, final long timestamp) {
        return JsonNodeFactory.instance
                .objectNode()
                .put("sender", sender)
                .put("recipient", recipient)
                .put("amount", amount)
                .put("transaction_type", Transaction.STANDARD)
                .put("nonce", 0L)
                .put("timestamp", timestamp);
    }
}
