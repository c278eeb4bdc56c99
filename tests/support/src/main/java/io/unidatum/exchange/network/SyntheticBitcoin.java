package io.unidatum.exchange.network;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.network.bitcoin.BitcoinAddress;
import io.unidatum.exchange.network.bitcoin.BitcoinChain;
import io.unidatum.exchange.network.keys.Secp256k1;
import java.io.IOException;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

/** Generates a Bitcoin chain for a {@link ScriptedNode}, with one unsigned transaction in each block. Thread safe. */
public final class SyntheticBitcoin implements ScriptedNode.Script {
    private static final HexFormat HEX = HexFormat.of();

    private final List<String> blocks = new ArrayList<>(List.of(""));
    private final Map<String, Output> unspent = new HashMap<>();
    private int prunedBelow;

    private record Output(int height, String script, long units) {}

    /** Adds a block that pays outputs to an address, with a witness of the given size. */
    public synchronized void mine(final String address, final List<Long> outputs, final int witnessBytes) {
        final int height = blocks.size();
        final String script = HEX.formatHex(
                BitcoinAddress.script(address, BitcoinChain.REGTEST).orElseThrow());
        final StringBuilder body = new StringBuilder("01" + hash(height) + "00000000" + "00" + "ffffffff");
        body.append(count(outputs.size()));
        for (final long units : outputs) {
            body.append(HEX.toHexDigits(Long.reverseBytes(units)))
                    .append(count(script.length() / 2))
                    .append(script);
        }
        final String id = reversed(Secp256k1.sha256(Secp256k1.sha256(HEX.parseHex("02000000" + body + "00000000"))));
        for (int i = 0; i < outputs.size(); i++) {
            unspent.put(id + ":" + i, new Output(height, script, outputs.get(i)));
        }
        final String header = "02000000" + reversed(HEX.parseHex(hash(height - 1))) + "00".repeat(44);
        final String witness = "01" + count(witnessBytes) + "00".repeat(witnessBytes);
        blocks.add(header + "01" + "02000000" + "0001" + body + witness + "00000000");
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
                    default -> error(-32_601, "Method not found");
                };
        ScriptedNode.print(out, result);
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
