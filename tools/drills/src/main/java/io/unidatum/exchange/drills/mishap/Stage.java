package io.unidatum.exchange.drills.mishap;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.anvil.FaultyNode;
import io.unidatum.exchange.drills.exchange.Await;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import java.util.ArrayList;
import java.util.List;

/**
 * A mishap's place on the exchange that all mishaps share.
 *
 * @param name the name of the mishap, and of its network.
 * @param number from 0; it keeps assets, chain ids and addresses apart.
 */
record Stage(RunningExchange exchange, PublicKeys keys, String name, int number) {
    private static final int FIRST_ASSET_ID = 11;
    private static final int REPLACE_AFTER_S = 10;

    MishapAsset coin() {
        return new MishapAsset(FIRST_ASSET_ID + 2 * number, "COIN" + letter(), false);
    }

    MishapAsset token() {
        return new MishapAsset(FIRST_ASSET_ID + 2 * number + 1, "TOKEN" + letter(), true);
    }

    /** Adds a network with the settings that all types share, but without assets. */
    ObjectNode addNetwork(final ArrayNode networks, final FaultyNode node, final PublicKeys.Pair pair) {
        final ObjectNode network = networks.addObject()
                .put("name", name)
                .put("deposit_key", pair.deposits())
                .put("payout_key", pair.payouts())
                .put("confirmations", 1)
                .put("replace_after_s", REPLACE_AFTER_S);
        network.putArray("nodes").add(node.url().toString());
        return network;
    }

    /** Creates an asset, enables its withdrawals, and adds it to a network. */
    ObjectNode addAsset(final ObjectNode network, final MishapAsset asset) {
        exchange.run(0, "admin", "create-asset", Integer.toString(asset.id()), asset.name());
        exchange.run(0, "admin", "withdrawal-rules", asset.name(), "--fee", "0.01", "--minimum", "0.1", "--enable");
        return network.withArrayProperty("assets")
                .addObject()
                .put("asset", asset.name())
                .put("asset_id", asset.id())
                .put("minimum", asset.isToken() ? "1" : "0.001");
    }

    /** Waits until the active ledger adapter reads the network, and returns the addresses of its payout wallets. */
    List<String> awaitWallets() {
        final List<String> wallets = new ArrayList<>();
        Await.until("the exchange reads the chain", Customers.PATIENCE, Customers.POLL, () -> {
            for (int copy = 0; copy < exchange.copies("LEDGERS") && wallets.isEmpty(); copy++) {
                final JsonNode network = exchange.ledgerHealth(copy).findPath(name);
                network.path("walletAddresses").forEach(address -> wallets.add(address.asText()));
            }
            return !wallets.isEmpty();
        });
        return wallets;
    }

    private char letter() {
        return (char) ('A' + number);
    }
}
