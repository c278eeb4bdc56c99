package io.unidatum.exchange.network;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.network.bitcoin.BitcoinAddress;
import io.unidatum.exchange.network.bitcoin.BitcoinChain;
import io.unidatum.exchange.network.keys.Secp256k1;
import java.io.IOException;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Generates a Bitcoin chain for a {@link ScriptedNode}. Its mempool takes transactions whose inputs are unspent and
 * cover their outputs, and replaces them for a higher fee. As real nodes do, it checks signatures last, though only for
 * their presence. Thread safe.
 */
public final class SyntheticBitcoin implements ScriptedNode.Script {
    private static final HexFormat HEX = HexFormat.of();
    private static final int MISSING_INPUTS = -25;
    private static final int REJECTED = -26;

    private final List<String> blocks = new ArrayList<>(List.of(""));
    private final Map<String, Output> unspent = new HashMap<>();
    private final Map<String, Transaction> pool = new LinkedHashMap<>();
    private final Set<String> refusedScripts = new HashSet<>();
    private int prunedBelow;
    private long estimate;
    private boolean refusesReplacements;
    private boolean hidesReasons;
    private int mostInputsOffered;

    private record Output(int height, String script, long units) {}

    private record Transaction(String id, String raw, List<String> inputs, List<Output> outputs, boolean isSigned) {}

    /**
     * Adds a block whose only transaction pays outputs to an address, with a witness of the given size.
     *
     * @return that transaction in hex, without its witness.
     */
    public synchronized String mine(final String address, final List<Long> outputs, final int witnessBytes) {
        final String script = script(address);
        final StringBuilder body = new StringBuilder("01" + hash(blocks.size()) + "00000000" + "00" + "ffffffff");
        body.append(count(outputs.size()));
        for (final long units : outputs) {
            body.append(HEX.toHexDigits(Long.reverseBytes(units)))
                    .append(count(script.length() / 2))
                    .append(script);
        }
        final String witness = "01" + count(witnessBytes) + "00".repeat(witnessBytes);
        addBlock(List.of(parse("02000000" + "0001" + body + witness + "00000000")));
        return "02000000" + body + "00000000";
    }

    /** Adds a block with the transactions of the mempool. */
    public synchronized void minePool() {
        addBlock(pool.values());
        pool.clear();
    }

    /** Sets the fee estimate, in sat/vB. */
    public synchronized void estimate(final long rate) {
        estimate = rate;
    }

    /** Refuses replacements, as a node does once a recipient has attached a child transaction with a high fee. */
    public synchronized void refuseReplacements(final boolean refuses) {
        refusesReplacements = refuses;
    }

    /** Refuses every transaction that pays the address, as a node does with an output that is not standard. */
    public synchronized void refusePaymentsTo(final String address) {
        refusedScripts.add(script(address));
    }

    /** Words the refusal of a recipient and that of a missing signature alike, as a provider's proxy may. */
    public synchronized void hideReasons() {
        hidesReasons = true;
    }

    public synchronized int poolSize() {
        return pool.size();
    }

    /** Returns the largest number of inputs in any transaction that was broadcast, even if it was refused. */
    public synchronized int mostInputsOffered() {
        return mostInputsOffered;
    }

    /** Returns the sum of an address's unspent outputs in blocks. */
    public synchronized long received(final String address) {
        final String script = script(address);
        return unspent.values().stream()
                .filter(output -> output.script().equals(script))
                .mapToLong(Output::units)
                .sum();
    }

    /** Discards all blocks so far, but keeps their headers and unspent outputs. */
    public synchronized void prune() {
        prunedBelow = blocks.size();
    }

    @Override
    public synchronized void write(final String method, final JsonNode parameters, final OutputStream out)
            throws IOException {
        final int newest = blocks.size() - 1;
        final String result =
                switch (method) {
                    case "getblockcount" -> Integer.toString(newest);
                    case "getblockhash" -> '"' + hash(parameters.path(0).asInt()) + '"';
                    case "getblockchaininfo" ->
                        "{\"blocks\":" + newest + ",\"bestblockhash\":\"" + hash(newest) + "\"}";
                    case "getblockheader" -> "{\"time\":1}";
                    case "getblock" -> block(Integer.parseInt(parameters.path(0).asText(), 16));
                    case "gettxout" -> output(unspent.get(parameters.path(0).asText() + ":" + parameters.path(1)));
                    case "estimatesmartfee" -> "{\"feerate\":" + BigDecimal.valueOf(estimate, 5) + "}";
                    case "getmempoolinfo" -> "{\"mempoolminfee\":0.00001}";
                    case "sendrawtransaction" -> send(parse(parameters.path(0).asText()));
                    case "getrawtransaction" -> lookUp(parameters.path(0).asText());
                    default -> error(-32_601, "Method not found");
                };
        ScriptedNode.print(out, result);
    }

    private void addBlock(final Collection<Transaction> transactions) {
        final int height = blocks.size();
        final StringBuilder block = new StringBuilder("02000000" + reversed(HEX.parseHex(hash(height - 1))));
        block.append("00".repeat(44)).append(count(transactions.size()));
        for (final Transaction transaction : transactions) {
            transaction.inputs().forEach(unspent::remove);
            for (int i = 0; i < transaction.outputs().size(); i++) {
                final Output output = transaction.outputs().get(i);
                unspent.put(transaction.id() + ":" + i, new Output(height, output.script(), output.units()));
            }
            block.append(transaction.raw());
        }
        blocks.add(block.toString());
    }

    private String send(final Transaction transaction) {
        mostInputsOffered = Math.max(mostInputsOffered, transaction.inputs().size());
        if (transaction.outputs().stream().map(Output::script).anyMatch(refusedScripts::contains)) {
            return refusal("transaction " + transaction.id() + " is not standard");
        }
        if (!unspent.keySet().containsAll(transaction.inputs())) {
            return error(MISSING_INPUTS, "bad-txns-inputs-missingorspent");
        }
        if (fee(transaction) < 0) {
            return error(REJECTED, "bad-txns-in-belowout");
        }
        final List<Transaction> conflicts = pool.values().stream()
                .filter(other -> !other.equals(transaction))
                .filter(other -> !Collections.disjoint(other.inputs(), transaction.inputs()))
                .toList();
        final long replacedFees = conflicts.stream().mapToLong(this::fee).sum();
        if (!conflicts.isEmpty() && (refusesReplacements || fee(transaction) <= replacedFees)) {
            return error(REJECTED, "insufficient fee, rejecting replacement " + transaction.id());
        }
        if (!transaction.isSigned()) {
            return refusal("mandatory-script-verify-flag-failed (Witness program hash mismatch)");
        }
        pool.values().removeAll(conflicts);
        pool.put(transaction.id(), transaction);
        return '"' + transaction.id() + '"';
    }

    private String refusal(final String reason) {
        return error(REJECTED, hidesReasons ? "transaction rejected" : reason);
    }

    private String lookUp(final String id) {
        return pool.containsKey(id) ? "{\"txid\":\"" + id + "\"}" : error(-5, "No such mempool transaction");
    }

    private long fee(final Transaction transaction) {
        return transaction.inputs().stream()
                        .map(unspent::get)
                        .mapToLong(Output::units)
                        .sum()
                - transaction.outputs().stream().mapToLong(Output::units).sum();
    }

    /** Parses a transaction of version 2 without a lock time. */
    private static Transaction parse(final String raw) {
        final boolean isSigned = raw.startsWith("02000000" + "0001");
        final int body = isSigned ? 6 : 4;
        final ByteBuffer buffer = ByteBuffer.wrap(HEX.parseHex(raw))
                .order(ByteOrder.LITTLE_ENDIAN)
                .position(body);
        final List<String> inputs = new ArrayList<>();
        for (int left = readCount(buffer); left > 0; left--) {
            inputs.add(reversed(read(buffer, 32)) + ":" + buffer.getInt());
            read(buffer, readCount(buffer) + Integer.BYTES);
        }
        final List<Output> outputs = new ArrayList<>();
        for (int left = readCount(buffer); left > 0; left--) {
            final long units = buffer.getLong();
            outputs.add(new Output(0, HEX.formatHex(read(buffer, readCount(buffer))), units));
        }
        final byte[] hashed = HEX.parseHex("02000000" + raw.substring(2 * body, 2 * buffer.position()) + "00000000");
        return new Transaction(reversed(Secp256k1.sha256(Secp256k1.sha256(hashed))), raw, inputs, outputs, isSigned);
    }

    private static int readCount(final ByteBuffer buffer) {
        final int first = Byte.toUnsignedInt(buffer.get());
        return switch (first) {
            case 0xfd -> Short.toUnsignedInt(buffer.getShort());
            case 0xfe -> buffer.getInt();
            default -> first;
        };
    }

    private static byte[] read(final ByteBuffer buffer, final int length) {
        final byte[] bytes = new byte[length];
        buffer.get(bytes);
        return bytes;
    }

    private static String script(final String address) {
        return HEX.formatHex(
                BitcoinAddress.script(address, BitcoinChain.REGTEST).orElseThrow());
    }

    private String block(final int height) {
        return height < prunedBelow ? error(-1, "Block not available (pruned data)") : '"' + blocks.get(height) + '"';
    }

    private String output(final Output output) {
        if (output == null) {
            return "null";
        }
        return "{\"confirmations\":%s,\"value\":%s,\"scriptPubKey\":{\"hex\":\"%s\"},\"coinbase\":false}"
                .formatted(blocks.size() - output.height(), BigDecimal.valueOf(output.units(), 8), output.script());
    }

    /** Formats a null result followed by an error, which is how JSON-RPC 1.0 reports a failure. */
    private static String error(final int code, final String message) {
        return "null,\"error\":{\"code\":" + code + ",\"message\":\"" + message + "\"}";
    }

    private static String hash(final int height) {
        return height == 0 ? BitcoinChain.REGTEST.firstHash() : "%064x".formatted(height);
    }

    private static String count(final int count) {
        return count < 0xfd ? HEX.toHexDigits((byte) count) : "fe" + HEX.toHexDigits(Integer.reverseBytes(count));
    }

    private static String reversed(final byte[] bytes) {
        final StringBuilder text = new StringBuilder();
        for (int i = bytes.length - 1; i >= 0; i--) {
            text.append(HEX.toHexDigits(bytes[i]));
        }
        return text.toString();
    }
}
