package io.unidatum.exchange.drills.mishap;

import static io.unidatum.exchange.anvil.Responder.error;
import static io.unidatum.exchange.anvil.Responder.result;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.anvil.Responder;
import io.unidatum.exchange.drills.mishap.BitcoinTransaction.Output;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Imitates a Bitcoin Core without a transaction index. It keeps coins and a mempool, and refuses double spends and
 * unconfirmed inputs, but checks no signatures. It never replaces a transaction in its pool, as if every recipient had
 * sped its payment up with a child that a replacement would have to outbid too. Thread safe.
 */
final class BitcoinModel implements Responder {
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
    private static final int NOT_FOUND = -5;
    private static final int OUT_OF_RANGE = -8;
    private static final int MISSING_INPUTS = -25;
    private static final int REJECTED = -26;
    private static final int ALREADY_IN_CHAIN = -27;
    private static final int NO_SUCH_METHOD = -32_601;

    private final List<String> hashes = new ArrayList<>();
    private final Map<String, String> blocks = new HashMap<>();
    private final Map<String, Coin> unspent = new HashMap<>();

    /** The unspent coins after each block, by height. */
    private final List<Map<String, Coin>> history = new ArrayList<>(List.of(Map.of()));

    private final Map<String, BitcoinTransaction> pool = new LinkedHashMap<>();
    private long feeRate = 1;
    private long deposits;
    private long lostReplacements;

    private record Coin(Output output, int height) {}

    BitcoinModel(final BitcoinNetwork network) {
        hashes.add(network.genesis());
    }

    /** Sets the fee estimate, in sat/vB. */
    synchronized void estimate(final long rate) {
        feeRate = rate;
    }

    /** Adds a transaction to the pool that pays an address these coins out of nowhere. */
    synchronized void pay(final String address, final List<Long> coins) {
        final String script = SegwitAddress.script(address);
        final BitcoinTransaction transaction = BitcoinTransaction.of(
                List.of("%064x:0".formatted(++deposits)),
                coins.stream().map(satoshis -> new Output(satoshis, script)).toList());
        pool.put(transaction.id(), transaction);
    }

    /** Makes a block of the whole pool. */
    synchronized void mine() {
        final HexFormat hex = HexFormat.of();
        final String parent = BitcoinTransaction.reversed(hex.parseHex(hashes.get(height())));
        final String header = "02000000" + parent + "00".repeat(40) + hex.toHexDigits(blocks.size());
        final StringBuilder block = new StringBuilder(header).append(hex.toHexDigits((byte) pool.size()));
        for (final BitcoinTransaction transaction : pool.values()) {
            block.append(transaction.raw());
            transaction.inputs().forEach(unspent::remove);
            for (int i = 0; i < transaction.outputs().size(); i++) {
                unspent.put(
                        transaction.id() + ":" + i,
                        new Coin(transaction.outputs().get(i), height() + 1));
            }
        }
        pool.clear();
        hashes.add(BitcoinTransaction.hash(header));
        blocks.put(hashes.get(height()), block.toString());
        history.add(Map.copyOf(unspent));
    }

    /** Replaces all blocks after a height with a longer run of empty ones, and empties the pool. */
    synchronized void replaceBlocksAfter(final int fork) {
        final int replaced = height() - fork;
        hashes.subList(fork + 1, hashes.size()).clear();
        history.subList(fork + 1, history.size()).clear();
        unspent.clear();
        unspent.putAll(history.get(fork));
        pool.clear();
        for (int i = 0; i <= replaced; i++) {
            mine();
        }
    }

    /** The sum of an address's confirmed coins. */
    synchronized long balance(final String address) {
        final String script = SegwitAddress.script(address);
        return unspent.values().stream()
                .map(Coin::output)
                .filter(output -> output.script().equals(script))
                .mapToLong(Output::satoshis)
                .sum();
    }

    synchronized boolean isPoolEmpty() {
        return pool.isEmpty();
    }

    /** The number of times that a transaction was refused in favour of an earlier version. */
    synchronized long lostReplacements() {
        return lostReplacements;
    }

    @Override
    public synchronized ObjectNode respond(final String method, final Object... parameters) {
        final String first = parameters.length == 0 ? "" : String.valueOf(parameters[0]);
        return switch (method) {
            case "getblockcount" -> result(JSON.numberNode(height()));
            case "getblockhash" ->
                Integer.parseInt(first) > height()
                        ? error(OUT_OF_RANGE, "Block height out of range")
                        : result(JSON.textNode(hashes.get(Integer.parseInt(first))));
            case "getblockchaininfo" ->
                result(JSON.objectNode()
                        .put("blocks", height())
                        .put("headers", height())
                        .put("bestblockhash", hashes.get(height()))
                        .put("initialblockdownload", false));
            case "getblockheader" ->
                result(JSON.objectNode().put("time", Instant.now().getEpochSecond()));
            case "getblock" ->
                blocks.containsKey(first)
                        ? result(JSON.textNode(blocks.get(first)))
                        : error(NOT_FOUND, "Block not found");
            case "getrawmempool" -> result(poolIds());
            case "getrawtransaction" -> waiting(first, Integer.valueOf(1).equals(parameters[1]));
            case "gettxout" -> result(describe(unspent.get(first + ":" + parameters[1])));
            case "estimatesmartfee" -> result(JSON.objectNode().put("feerate", BigDecimal.valueOf(feeRate, 5)));
            case "getmempoolinfo" -> result(JSON.objectNode().put("mempoolminfee", BigDecimal.valueOf(1, 5)));
            case "sendrawtransaction" -> accept(BitcoinTransaction.parse(first));
            default -> error(NO_SUCH_METHOD, "Method not found");
        };
    }

    private ObjectNode accept(final BitcoinTransaction transaction) {
        final String id = transaction.id();
        if (IntStream.range(0, transaction.outputs().size()).anyMatch(i -> unspent.containsKey(id + ":" + i))) {
            return error(ALREADY_IN_CHAIN, "Transaction outputs already in utxo set");
        }
        if (!unspent.keySet().containsAll(transaction.inputs())) {
            return error(MISSING_INPUTS, "bad-txns-inputs-missingorspent");
        }
        final long spent = transaction.inputs().stream()
                .distinct()
                .mapToLong(input -> unspent.get(input).output().satoshis())
                .sum();
        if (spent < transaction.outputs().stream().mapToLong(Output::satoshis).sum()) {
            return error(REJECTED, "bad-txns-in-belowout");
        }
        if (pool.values().stream()
                .anyMatch(other ->
                        !other.id().equals(id) && !Collections.disjoint(other.inputs(), transaction.inputs()))) {
            lostReplacements++;
            return error(REJECTED, "insufficient fee, rejecting replacement " + id);
        }
        pool.put(id, transaction);
        return result(JSON.textNode(id));
    }

    private ObjectNode waiting(final String id, final boolean isVerbose) {
        if (!pool.containsKey(id)) {
            return error(NOT_FOUND, "No such mempool transaction. Use -txindex or provide a block hash");
        }
        final String raw = pool.get(id).raw();
        return result(isVerbose ? JSON.objectNode().put("txid", id).put("hex", raw) : JSON.textNode(raw));
    }

    private JsonNode describe(final Coin coin) {
        if (coin == null) {
            return JSON.nullNode();
        }
        final ObjectNode output = JSON.objectNode()
                .put("confirmations", height() - coin.height() + 1)
                .put("value", BigDecimal.valueOf(coin.output().satoshis(), 8))
                .put("coinbase", false);
        output.putObject("scriptPubKey").put("hex", coin.output().script());
        return output;
    }

    private ArrayNode poolIds() {
        final ArrayNode ids = JSON.arrayNode();
        pool.keySet().forEach(ids::add);
        return ids;
    }

    synchronized int height() {
        return hashes.size() - 1;
    }
}
