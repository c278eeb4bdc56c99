package io.unidatum.exchange.network;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.unidatum.exchange.network.bitcoin.BitcoinAddress;
import io.unidatum.exchange.network.bitcoin.BitcoinChain;
import io.unidatum.exchange.network.bitcoin.BitcoinTransfer;
import io.unidatum.exchange.network.keys.Bip32Key;
import io.unidatum.exchange.network.keys.NetworkKeys;
import java.io.File;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A btcd node for tests. It runs the real program if the environment variable {@code BTCD} gives its path, and
 * otherwise replays recorded responses. Set {@code BTCD_RECORD=true} to record. Each change that a test makes to the
 * chain starts a new part of the recording.
 */
public final class Btcd implements AutoCloseable {
    private static final ObjectMapper MAPPER =
            new ObjectMapper().enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS);
    private static final String USER = "test:test";
    /** The maximum number of parts in a recording. Longer tests need the real node. */
    private static final int MAX_PARTS = 20;

    private static final int OTHER_ERROR = -1;
    private static final int REJECTED = -26;
    private static final long FEE = 10_000;
    /** The account whose deposit address receives the block rewards. */
    public static final int MINER_ACCOUNT = 1_009;

    private static final Bip32Key MINER =
            NetworkKeys.ofBitcoin(TestNetwork.SEED).deposits().descend(0, MINER_ACCOUNT);

    /** The number of blocks mined at start-up. A block reward becomes spendable only after 100 further blocks. */
    private static final int FIRST_BLOCKS = 110;

    private final Path recording;
    private final HttpServer server;
    private final List<ObjectNode> parts = new ArrayList<>();
    private final Process process;
    private final Path folder;
    private final JsonRpc node;
    private int part;
    private int rewards;
    private long poolMinimum;
    private boolean isMinimumReported;

    private Btcd(final Path recording) throws IOException {
        this.recording = recording;
        final String program = System.getenv("BTCD");
        if (program == null) {
            MAPPER.readTree(recording.toFile()).forEach(each -> parts.add((ObjectNode) each));
            process = null;
            folder = null;
            node = null;
        } else {
            parts.add(MAPPER.createObjectNode());
            folder = Files.createTempDirectory("btcd");
            final int port = freePort();
            process = new ProcessBuilder(
                            program,
                            "--regtest",
                            "--nolisten",
                            "--notls",
                            "--txindex",
                            "--configfile=" + Files.createFile(folder.resolve("btcd.conf")),
                            "--datadir=" + folder.resolve("data"),
                            "--logdir=" + folder.resolve("logs"),
                            "--rpclisten=127.0.0.1:" + port,
                            "--rpcuser=test",
                            "--rpcpass=test",
                            "--miningaddr=" + miner())
                    .redirectErrorStream(true)
                    .redirectOutput(folder.resolve("log").toFile())
                    .start();
            node = new JsonRpc(URI.create("http://" + USER + "@127.0.0.1:" + port));
        }
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::handle);
        server.start();
    }

    /**
     * Starts a node with 110 blocks.
     *
     * @param name the name of the recording.
     */
    public static Btcd launch(final String name) throws Exception {
        final Btcd btcd = new Btcd(Path.of("src/test/resources/btcd", name + ".json"));
        for (int i = 0; btcd.node != null && i < 100; i++) {
            try {
                btcd.node.call("getblockcount");
                break;
            } catch (final NodeException ex) {
                TimeUnit.MILLISECONDS.sleep(100);
            }
        }
        btcd.mine(FIRST_BLOCKS);
        return btcd;
    }

    public URI url() {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    }

    /** Mines blocks that include the transactions in the mempool. */
    public void mine(final int blocks) throws IOException {
        change("generate", blocks);
    }

    /** Broadcasts a payment to an address; {@link #mine} confirms it. */
    public void pay(final String address, final long units) throws IOException {
        rewards++;
        send(address, units, FEE);
    }

    /** Replaces the last payment, which must be unconfirmed, with one that pays a higher fee. */
    public void replace(final String address, final long units) throws IOException {
        send(address, units, 2 * FEE);
    }

    private void send(final String address, final long units, final long fee) throws IOException {
        final String hash = call("getblockhash", rewards).asText();
        final JsonNode reward = call("getblock", hash, 2).at("/rawtx/0");
        final long worth =
                reward.at("/vout/0/value").decimalValue().movePointRight(8).longValue();
        change(
                "sendrawtransaction",
                BitcoinTransfer.sign(
                                List.of(new BitcoinTransfer.Input(
                                        reward.path("txid").asText() + ":0", worth, MINER.secret())),
                                List.of(
                                        new BitcoinTransfer.Output(address, units),
                                        new BitcoinTransfer.Output(miner(), worth - units - fee)),
                                BitcoinChain.REGTEST)
                        .raw());
    }

    /**
     * Imitates a newly started Bitcoin Core node with a full mempool. It provides no fee estimate, and rejects
     * transactions whose fee rate is below {@code rate} sat/vB.
     *
     * @param isReported whether {@code getmempoolinfo} reports the minimum, which btcd's does not.
     */
    public synchronized void imitateFullPool(final long rate, final boolean isReported) {
        poolMinimum = rate;
        isMinimumReported = isReported;
    }

    /** Invalidates the newest blocks, returning their transactions to the mempool. */
    public void drop(final int blocks) throws IOException {
        final long height = call("getblockcount").asLong();
        change("invalidateblock", call("getblockhash", height - blocks + 1).asText());
    }

    /** Returns the amount that each address received in the newest blocks, as decoded by the node. */
    public Map<String, Long> received(final int blocks) throws IOException {
        final long height = call("getblockcount").asLong();
        final Map<String, Long> sums = new HashMap<>();
        for (long i = Math.max(1, height - blocks + 1); i <= height; i++) {
            for (final JsonNode transaction :
                    call("getblock", call("getblockhash", i).asText(), 2).path("rawtx")) {
                for (final JsonNode output : transaction.path("vout")) {
                    final long units = output.path("value")
                            .decimalValue()
                            .movePointRight(8)
                            .longValue();
                    sums.merge(output.at("/scriptPubKey/addresses/0").asText(), units, Long::sum);
                }
            }
        }
        return sums;
    }

    @Override
    public void close() {
        server.stop(0);
        if (process != null) {
            process.destroy();
            try {
                process.waitFor(10, TimeUnit.SECONDS);
                try (Stream<Path> files = Files.walk(folder)) {
                    files.sorted(Comparator.reverseOrder()).map(Path::toFile).forEach(File::delete);
                }
                if ("true".equals(System.getenv("BTCD_RECORD")) && parts.size() <= MAX_PARTS) {
                    Files.createDirectories(recording.getParent());
                    MAPPER.writeValue(recording.toFile(), parts);
                }
            } catch (final IOException ex) {
                throw new IllegalStateException(ex);
            } catch (final InterruptedException ex) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private static String miner() {
        return BitcoinAddress.of(MINER.publicKey().compressed(), BitcoinChain.REGTEST);
    }

    private synchronized void change(final String method, final Object... parameters) throws IOException {
        call(method, parameters);
        part++;
        if (node != null) {
            parts.add(MAPPER.createObjectNode());
        }
    }

    private JsonNode call(final String method, final Object... parameters) throws IOException {
        final JsonNode reply = reply(method, MAPPER.valueToTree(parameters));
        if (reply.hasNonNull("error")) {
            throw new IOException(method + ": " + reply.path("error"));
        }
        return reply.path("result");
    }

    private void handle(final HttpExchange exchange) throws IOException {
        final JsonNode request = MAPPER.readTree(exchange.getRequestBody());
        final List<JsonNode> responses = new ArrayList<>();
        for (final JsonNode call : request.isArray() ? request : List.of(request)) {
            final ObjectNode response =
                    respond(call.path("method").asText(), call.path("params")).deepCopy();
            responses.add(response.set("id", call.get("id")));
        }
        final byte[] reply = MAPPER.writeValueAsBytes(request.isArray() ? responses : responses.get(0));
        exchange.getResponseHeaders().set("Connection", "close");
        exchange.sendResponseHeaders(200, reply.length);
        exchange.getResponseBody().write(reply);
        exchange.close();
    }

    private synchronized JsonNode respond(final String method, final JsonNode parameters) throws IOException {
        final ObjectNode response = MAPPER.createObjectNode();
        if (poolMinimum > 0 && "estimatesmartfee".equals(method)) {
            response.putObject("result").putArray("errors").add("Insufficient data or no feerate found");
            return response;
        }
        if (isMinimumReported && "getmempoolinfo".equals(method)) {
            response.putObject("result").put("mempoolminfee", BigDecimal.valueOf(poolMinimum, 5));
            return response;
        }
        if (poolMinimum > 0
                && "sendrawtransaction".equals(method)
                && isTooCheap(parameters.get(0).asText())) {
            return refusal(REJECTED, "mempool min fee not met");
        }
        return reply(method, parameters);
    }

    private boolean isTooCheap(final String transaction) throws IOException {
        final JsonNode trial =
                call("testmempoolaccept", List.of(transaction), 1).get(0);
        final long fee = trial.at("/fees/base").decimalValue().movePointRight(8).longValue();
        return trial.path("allowed").asBoolean()
                && fee < poolMinimum * trial.path("vsize").asLong();
    }

    private synchronized JsonNode reply(final String method, final JsonNode parameters) {
        final String requestKey = method + parameters;
        if (node == null) {
            // If this part has no such request, use the most recent response from an earlier part.
            for (int i = part; i >= 0; i--) {
                if (parts.get(i).has(requestKey)) {
                    return parts.get(i).get(requestKey);
                }
            }
            return refusal(OTHER_ERROR, "btcd was not asked for " + requestKey + " when this was recorded");
        }
        final ObjectNode reply = MAPPER.createObjectNode();
        try {
            reply.set("result", node.call(method, MAPPER.convertValue(parameters, Object[].class)));
        } catch (final NodeException ex) {
            reply.setAll(ex.rpcError()
                    .map(error -> refusal(error.code(), error.message()))
                    .orElseGet(() -> refusal(OTHER_ERROR, ex.getMessage())));
        }
        // A transaction that is sent again is rejected, which must not replace the record of its acceptance.
        if (!"sendrawtransaction".equals(method) || !parts.get(part).has(requestKey)) {
            parts.get(part).set(requestKey, reply);
        }
        return reply;
    }

    private static ObjectNode refusal(final int code, final String message) {
        final ObjectNode reply = MAPPER.createObjectNode();
        reply.putObject("error").put("code", code).put("message", message);
        return reply;
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }
}
