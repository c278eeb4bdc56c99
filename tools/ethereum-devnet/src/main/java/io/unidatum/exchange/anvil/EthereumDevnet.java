package io.unidatum.exchange.anvil;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Writer;
import java.math.BigInteger;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.stream.Stream;

/**
 * Controls an anvil development node. By default each transaction is mined immediately. Its accounts are unlocked and
 * prefunded with 10,000 ether each.
 */
public final class EthereumDevnet implements AutoCloseable {
    public static final long CHAIN_ID = 31_337;

    /** Address of the test token, which has 6 decimals and unrestricted minting. */
    public static final String TOKEN = "0x00000000000000000000000000000000000070CE";

    /** The npm package that provides anvil. */
    public static final String PACKAGE = "@foundry-rs/anvil";

    private static final String PROGRAM = "anvil";
    private static final String LISTENING = "Listening on 127.0.0.1:";
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final int HEX = 16;
    private static final String BLOCK_GAS = "0x1b00000";

    private static final String TRANSFER_GAS = "0x30000";
    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final HttpClient HTTP = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(TIMEOUT)
            .build();

    /**
     * Anvil 1.7.1 read-locks its storage twice to trace a transaction, and deadlocks if a block is stored in between.
     * These methods therefore wait for all traces to end. Blocks that anvil mines by itself are not covered.
     */
    private static final Set<String> MINING = Set.of("anvil_mine", "evm_mine", "anvil_reorg");

    private static final String TRACING = "debug_trace";

    /** It is fair, so that a reader that is catching up does not starve the miner. */
    private final ReadWriteLock storage = new ReentrantReadWriteLock(true);

    private final URI url;
    private final Process process;
    private String funded;

    private EthereumDevnet(final URI url, final Process process) {
        this.url = url;
        this.process = process;
    }

    /** Finds the anvil executable at the given path, or on the PATH if the argument is null. */
    public static Optional<Path> program(final Path named) {
        final Stream<Path> places = named != null
                ? Stream.of(named)
                : Stream.of(System.getenv().getOrDefault("PATH", "").split(":"))
                        .filter(folder -> !folder.isEmpty())
                        .map(folder -> Path.of(folder, PROGRAM));
        return places.filter(Files::isExecutable).findFirst();
    }

    /** Returns the command line that starts the node. Callers may add further anvil options. */
    public static List<String> command(final Path program, final String host, final int port) {
        return command(program, host, port, CHAIN_ID);
    }

    private static List<String> command(final Path program, final String host, final int port, final long chainId) {
        return List.of(
                program.toString(),
                "--host",
                host,
                "--port",
                Integer.toString(port),
                "--chain-id",
                Long.toString(chainId),
                "--slots-in-an-epoch",
                "2");
    }

    /** Attaches to a node that is already running. */
    public static EthereumDevnet at(final URI url) {
        return new EthereumDevnet(url, null);
    }

    /** Starts a node on a free port and installs the test token. */
    public static EthereumDevnet launch(final Path program, final String... options) throws IOException {
        return launch(program, CHAIN_ID, options);
    }

    /** Starts a node of another chain, since an exchange takes two networks with one id for the same. */
    public static EthereumDevnet launch(final Path program, final long chainId, final String... options)
            throws IOException {
        final List<String> command = new ArrayList<>(command(program, "127.0.0.1", 0, chainId));
        command.addAll(List.of(options));
        final Process process =
                new ProcessBuilder(command).redirectErrorStream(true).start();
        final BufferedReader output =
                new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8));
        String line = output.readLine();
        while (line != null && !line.startsWith(LISTENING)) {
            line = output.readLine();
        }
        if (line == null) {
            throw new IOException(program + " exited during start-up");
        }
        final Thread reader = new Thread(() -> discard(output), "anvil-output");
        reader.setDaemon(true);
        reader.start();
        final EthereumDevnet node =
                new EthereumDevnet(URI.create("http://127.0.0.1:" + line.substring(LISTENING.length())), process);
        node.addToken();
        return node;
    }

    private static void discard(final BufferedReader output) {
        try {
            output.transferTo(Writer.nullWriter());
        } catch (final IOException ignored) {
            // Stopping the process closes its output, which may happen between two reads.
        }
    }

    public URI url() {
        return url;
    }

    public boolean isReady() {
        try {
            return call("eth_chainId").isTextual();
        } catch (final IOException ex) {
            return false;
        }
    }

    /** Installs the test token if it is missing, and returns whether it did so. */
    public boolean addToken() throws IOException {
        if (call("eth_getCode", TOKEN, "latest").asText().length() > 2) {
            return false;
        }
        install("TestToken", TOKEN);
        return true;
    }

    void install(final String contractName, final String address) throws IOException {
        try (InputStream code = EthereumDevnet.class.getResourceAsStream(contractName + ".hex")) {
            final String hex = new String(code.readAllBytes(), StandardCharsets.US_ASCII).replaceAll("\\s", "");
            call("anvil_setCode", address, "0x" + hex);
        }
    }

    /** Calls one of the node's methods and returns its result. */
    public JsonNode call(final String method, final Object... parameters) throws IOException {
        final JsonNode response = response(method, parameters);
        if (response.has("error")) {
            throw new IOException(method + ": " + response.at("/error/message").asText());
        }
        return response.path("result");
    }

    /** Calls one of the node's methods and returns its whole response. */
    public ObjectNode response(final String method, final Object... parameters) throws IOException {
        final boolean isMining = MINING.contains(method);
        if (!isMining && !method.startsWith(TRACING)) {
            return post(method, parameters);
        }
        final Lock turn = isMining ? storage.writeLock() : storage.readLock();
        turn.lock();
        try {
            return post(method, parameters);
        } finally {
            turn.unlock();
        }
    }

    private ObjectNode post(final String method, final Object... parameters) throws IOException {
        final ObjectNode request =
                MAPPER.createObjectNode().put("jsonrpc", "2.0").put("id", 1);
        request.put("method", method).set("params", MAPPER.valueToTree(parameters));
        final HttpRequest post = HttpRequest.newBuilder(url)
                .timeout(TIMEOUT)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(request.toString()))
                .build();
        try {
            return (ObjectNode) MAPPER.readTree(
                    HTTP.send(post, HttpResponse.BodyHandlers.ofString()).body());
        } catch (final InterruptedException ex) {
            Thread.currentThread().interrupt();
            throw new IOException(method + " was interrupted", ex);
        }
    }

    /** Mines the given number of blocks. */
    public void mine(final int blocks) throws IOException {
        call("anvil_mine", "0x" + Integer.toHexString(blocks));
    }

    /** Sends ether from a prefunded account, and returns the transaction's id. */
    public String pay(final String to, final BigInteger units) throws IOException {
        return send(to, units, null);
    }

    /** Mints some of the test token for an address, and returns the transaction's id. */
    public String mint(final String to, final BigInteger units) throws IOException {
        final String data = "40c10f19" + word(new BigInteger(to.substring(2), HEX)) + word(units);
        return sendToToken(TOKEN, data);
    }

    String sendToToken(final String contract, final String data) throws IOException {
        return send(contract, BigInteger.ZERO, data, TRANSFER_GAS);
    }

    String fundedAccount() throws IOException {
        if (funded == null) {
            funded = call("eth_accounts").get(0).asText();
        }
        return funded;
    }

    /** Returns an address's balance of ether or of the test token. */
    public BigInteger balance(final String address, final boolean ofToken) throws IOException {
        final String data = "0x70a08231" + word(new BigInteger(address.substring(2), HEX));
        final JsonNode units = ofToken
                ? call("eth_call", Map.of("to", TOKEN, "data", data), "latest")
                : call("eth_getBalance", address, "latest");
        return new BigInteger(units.asText().substring(2), HEX);
    }

    /**
     * Sends a transaction from a prefunded account, and returns its id.
     *
     * @param to the recipient, or null to execute the data as a contract constructor.
     * @param data the call data in hex, or null. A transaction with data may use nearly a whole block's gas.
     */
    public String send(final String to, final BigInteger units, final String data) throws IOException {
        return send(to, units, data, BLOCK_GAS);
    }

    private String send(final String to, final BigInteger units, final String data, final String gas)
            throws IOException {
        final Map<String, Object> transaction = new HashMap<>(Map.of("from", fundedAccount()));
        transaction.put("value", "0x" + units.toString(HEX));
        if (to != null) {
            transaction.put("to", to);
        }
        if (data != null) {
            transaction.put("data", "0x" + data);
            transaction.put("gas", gas);
        }
        final String id = call("eth_sendTransaction", transaction).asText();
        // Anvil responds just before it mines the block. Wait for it, because callers of launch() count blocks.
        final long deadlineNs = System.nanoTime() + TIMEOUT.toNanos();
        while (process != null
                && call("anvil_getAutomine").asBoolean()
                && call("eth_getTransactionReceipt", id).isNull()
                && System.nanoTime() - deadlineNs < 0) {
            Thread.onSpinWait();
        }
        return id;
    }

    /** Stops the node if this instance launched it. */
    @Override
    public void close() {
        if (process == null) {
            return;
        }
        process.destroy();
        try {
            if (!process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
                process.destroyForcibly();
            }
        } catch (final InterruptedException ex) {
            Thread.currentThread().interrupt();
        }
    }

    static String word(final BigInteger number) {
        return "%064x".formatted(number);
    }
}
