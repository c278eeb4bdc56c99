package io.unidatum.exchange.drills.exchange;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.unidatum.exchange.anvil.EthereumDevnet;
import io.unidatum.exchange.client.binary.GatewayAddress;
import io.unidatum.exchange.driver.Trader;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.runtime.Unchecked;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * An exchange started by the distribution's real {@code exchange run}, with its own ports and data folder. Tests
 * control it only through means that an operator also has.
 */
public final class RunningExchange implements AutoCloseable {
    /** Names of the three cluster members, as {@code status} shows them. */
    public static final List<String> NODES = List.of("node-0", "node-1", "node-2");

    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final long START_TIMEOUT_S = 180;

    private final HttpClient http =
            HttpClient.newBuilder().connectTimeout(Duration.ofSeconds(5)).build();
    private Path launcherFile;
    private Path operatorsFile;
    private final Path dataFolder;
    private final Ports ports;
    private final List<String> hosts;
    private final Processes processes;
    private final Cluster cluster = new Cluster(this);
    private final Map<String, String> environment = new HashMap<>();
    private Process launcher;
    private int silentGateway;
    private Duration commandTimeout = Duration.ofMinutes(3);

    /**
     * Configures an exchange without starting it.
     *
     * @param launcherFile the distribution's {@code bin/exchange}.
     */
    public RunningExchange(final Path launcherFile, final Path dataFolder, final Map<String, String> settings) {
        this(launcherFile, dataFolder, settings, Ports.free());
    }

    RunningExchange(
            final Path launcherFile, final Path dataFolder, final Map<String, String> settings, final Ports ports) {
        this.ports = ports;
        this.launcherFile = launcherFile.toAbsolutePath().normalize();
        operatorsFile = this.launcherFile;
        this.dataFolder = dataFolder.toAbsolutePath();
        environment.put("DATA_DIR", dataFolder.toString());
        environment.putAll(ports.settings("127.0.0.1"));
        environment.put("RESTART_BACKOFF_S", "1");
        environment.put("RESTART_MAX_BACKOFF_S", "2");
        environment.putAll(settings);
        hosts = environment.containsKey("CLUSTER_HOSTS")
                ? List.of(environment.get("CLUSTER_HOSTS").split(","))
                : Collections.nCopies(NODES.size(), host());
        final ProcessWrapper wrapper =
                new ProcessWrapper(dataFolder.resolveSibling(dataFolder.getFileName() + "-processes"));
        environment.put("PROCESS_WRAPPER", wrapper.file().toString());
        processes = new Processes(dataFolder, wrapper);
    }

    /**
     * Runs operator commands from another build, as during an upgrade.
     *
     * @param other that build's {@code bin/exchange}.
     */
    public void operateBy(final Path other) {
        operatorsFile = other;
    }

    /** Uses another build's {@code bin/exchange} from the next {@link #start} on. */
    public void startBy(final Path other) {
        launcherFile = other;
    }

    /** Sets how long an operator's command may take. */
    public void commandTimeout(final Duration timeout) {
        commandTimeout = timeout;
    }

    /** Returns the settings for the given instance counts. */
    public static Map<String, String> copies(final int gateways, final int publishers, final int ledgers) {
        return Map.of(
                "GATEWAYS", Integer.toString(gateways),
                "MARKET_DATA_PUBLISHERS", Integer.toString(publishers),
                "LEDGERS", Integer.toString(ledgers));
    }

    public Ports ports() {
        return ports;
    }

    /** The address that gateways, adapters and servers listen on. */
    public String host() {
        return environment.get("BIND_HOST");
    }

    public String restUrl(final int copy) {
        return "http://" + host() + ":" + ports.rest(copy);
    }

    /** The value of a setting; null if it was not given. */
    public String setting(final String name) {
        return environment.get(name);
    }

    /** Adds a setting. Call before {@link #start}. */
    RunningExchange set(final String name, final Object value) {
        environment.put(name, value.toString());
        return this;
    }

    /** Returns the endpoints of the cluster members, in member order. */
    public List<MemberEndpoints> members() {
        return MemberEndpoints.parse(String.join(",", hosts), ports.first());
    }

    public Processes processes() {
        return processes;
    }

    public Cluster cluster() {
        return cluster;
    }

    /**
     * Returns a component's instance count, which is at least 1.
     *
     * @param setting GATEWAYS, MARKET_DATA_PUBLISHERS or LEDGERS.
     */
    public int copies(final String setting) {
        return Integer.parseInt(environment.getOrDefault(setting, "1"));
    }

    /** Makes binary clients try the given unresponsive port first. */
    public void silentGateway(final int port) {
        silentGateway = port;
    }

    /** Returns the addresses for a binary client: the unresponsive port, if any, then all gateways from one on. */
    public List<GatewayAddress> binaryGateways(final int firstCopy) {
        final List<GatewayAddress> gateways = new ArrayList<>();
        if (silentGateway != 0) {
            gateways.add(new GatewayAddress(host(), silentGateway));
        }
        final int copies = copies("GATEWAYS");
        for (int i = 0; i < copies; i++) {
            gateways.add(new GatewayAddress(host(), ports.binary((firstCopy + i) % copies)));
        }
        return gateways;
    }

    /** The development DeCoin node. */
    public DecoinNode decoin() {
        return new DecoinNode(this);
    }

    /** The development Ethereum node. */
    public Optional<EthereumDevnet> ethereum() {
        return Unchecked.get(() -> Files.exists(networksFile())
                ? Optional.of(EthereumDevnet.at(URI.create(new ObjectMapper()
                        .readTree(networksFile().toFile())
                        .at("/0/nodes/0")
                        .asText())))
                : Optional.empty());
    }

    /** Returns the path of the networks file, which by default exists only if anvil is installed. */
    public Path networksFile() {
        return dataFolder().resolve(environment.getOrDefault("NETWORKS_FILE", "ethereum-devnet/networks.json"));
    }

    public Path dataFolder() {
        return dataFolder;
    }

    /** Returns the shared HTTP client. */
    public HttpClient http() {
        return http;
    }

    /** Returns a REST client for a test account on the first gateway. */
    public Trader trader(final long account) {
        return trader(account, 0);
    }

    /** Returns a REST client for a test account on the given gateway instance. */
    public Trader trader(final long account, final int copy) {
        return new Trader(http, host(), ports.rest(copy), account);
    }

    /** Starts the exchange, with any further options of {@code run}, and waits until the launcher reports it ready. */
    public void start(final String... options) {
        final Path console = console();
        Unchecked.run(() -> {
            Files.createDirectories(dataFolder);
            final ProcessBuilder run = command("run");
            run.command().addAll(List.of(options));
            launcher = run.redirectOutput(console.toFile()).start();
            // Stop the exchange if the drill is terminated early.
            Runtime.getRuntime().addShutdownHook(new Thread(launcher::destroy));
        });
        try {
            Await.until("the exchange is ready", Duration.ofSeconds(START_TIMEOUT_S), () -> {
                if (!launcher.isAlive()) {
                    throw new IllegalStateException("the launcher ended");
                }
                return consoleText().contains("The exchange is ready");
            });
        } catch (final IllegalStateException ex) {
            throw new IllegalStateException(ex.getMessage() + ": " + consoleText(), ex);
        }
    }

    /** Sends SIGTERM to the launcher and waits until it and every process it started have ended. */
    public void stop() {
        final List<ProcessHandle> children = launcher.descendants().toList();
        launcher.destroy();
        Processes.awaitEnd(launcher.toHandle());
        children.forEach(Processes::awaitEnd);
    }

    /** Stops the exchange with the command {@code down}, and returns the launcher's exit code. */
    public int down() {
        run(0, "down");
        return Unchecked.get(launcher::waitFor);
    }

    /** Sends SIGKILL to the launcher only; its child processes keep running. */
    public void killLauncher() {
        launcher.destroyForcibly();
        Processes.awaitEnd(launcher.toHandle());
    }

    /** Returns a market data publisher's health, or a {@code MissingNode} if it does not respond. */
    public JsonNode marketDataHealth(final int copy) {
        return getJson("http://" + host() + ":" + ports.marketDataStatus(copy) + "/health");
    }

    /** Returns the first ledger adapter's health, or a {@code MissingNode} if it does not respond. */
    public JsonNode ledgerHealth() {
        return ledgerHealth(0);
    }

    /** Returns a ledger adapter's health, or a {@code MissingNode} if it does not respond. */
    public JsonNode ledgerHealth(final int copy) {
        return getJson("http://" + host() + ":" + ports.ledgerStatus(copy) + "/health");
    }

    /** Returns the DeCoin gate's health, or a {@code MissingNode} if no gate responds. */
    public JsonNode gateHealth() {
        return getJson("http://" + host() + ":" + ports.gateStatus() + "/health");
    }

    /** Runs a command of the distribution with this exchange's settings, and returns what it printed. */
    public String run(final int expectedExit, final String... arguments) {
        return run(Map.of(), expectedExit, arguments);
    }

    /** Runs a command with further environment variables. */
    public String run(final Map<String, String> environment, final int expectedExit, final String... arguments) {
        return Unchecked.get(() -> {
            final Path output = Files.createTempFile("exchange-command", ".txt");
            final ProcessBuilder builder = command(arguments);
            builder.environment().putAll(environment);
            final Process process = builder.redirectOutput(output.toFile()).start();
            process.getOutputStream().close();
            if (!process.waitFor(commandTimeout.toSeconds(), TimeUnit.SECONDS)) {
                process.destroyForcibly();
                throw new IllegalStateException(
                        String.join(" ", arguments) + " did not end: " + Files.readString(output));
            }
            final String text = Files.readString(output);
            Files.delete(output);
            if (process.exitValue() != expectedExit) {
                throw new CommandFailure(String.join(" ", arguments), process.exitValue(), text);
            }
            return text;
        });
    }

    /** Starts a long-running command with this exchange's settings. The caller must stop the process. */
    public Process launch(final Path output, final String... arguments) {
        return launch(output, Map.of(), arguments);
    }

    /** Launches a command with further environment variables. */
    public Process launch(final Path output, final Map<String, String> variables, final String... arguments) {
        return Unchecked.get(() -> {
            final ProcessBuilder builder = command(arguments).redirectOutput(output.toFile());
            builder.environment().putAll(variables);
            final Process process = builder.start();
            Runtime.getRuntime().addShutdownHook(new Thread(process::destroy));
            return process;
        });
    }

    /** Returns the first gateway's health, or a {@code MissingNode} if it does not respond. */
    public JsonNode health() {
        return health(0);
    }

    /** Returns whether the first gateway reports the whole exchange as healthy. */
    public boolean isHealthy() {
        return health().path("status").asText().equals("healthy");
    }

    /** Returns the exchange's health as reported by a gateway, or a {@code MissingNode} if it does not respond. */
    public JsonNode health(final int copy) {
        return getJson(restUrl(copy) + "/health");
    }

    /** Returns a cluster member's health, or a {@code MissingNode} if it does not respond. */
    public JsonNode nodeHealth(final int member) {
        return getJson("http://" + hosts.get(member) + ":" + ports.nodeStatus(member) + "/health");
    }

    /**
     * Returns the concatenated metrics of all nodes and ledger adapters, the first gateway and the first market data
     * publisher, in Prometheus text format.
     */
    public String metrics() {
        final List<Integer> statusPorts =
                new ArrayList<>(List.of(ports.rest(0), ports.marketDataStatus(0), ports.accounts()));
        for (int copy = 0; copy < copies("LEDGERS"); copy++) {
            statusPorts.add(ports.ledgerStatus(copy));
        }
        final StringBuilder text = new StringBuilder();
        for (int i = 0; i < hosts.size(); i++) {
            text.append(getText("http://" + hosts.get(i) + ":" + ports.nodeStatus(i) + "/metrics"));
        }
        statusPorts.forEach(port -> text.append(getText("http://" + host() + ":" + port + "/metrics")));
        return text.toString();
    }

    /** Fetches JSON from a URL; returns a {@code MissingNode} if the request fails. */
    public JsonNode getJson(final String url) {
        try {
            return MAPPER.readTree(getText(url));
        } catch (final IOException ex) {
            return MAPPER.missingNode();
        }
    }

    /** Fetches text from a URL; returns an empty string if the request fails. */
    private String getText(final String url) {
        try {
            final HttpRequest request = HttpRequest.newBuilder(URI.create(url))
                    .timeout(Duration.ofSeconds(3))
                    .build();
            return http.send(request, HttpResponse.BodyHandlers.ofString()).body();
        } catch (final IOException ex) {
            return "";
        } catch (final InterruptedException ex) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(ex);
        }
    }

    /** Opens a new connection to the ledger. */
    public Connection database() throws SQLException {
        return database("exchange");
    }

    /** Opens a new connection to the named database on the ledger's server. */
    public Connection database(final String name) throws SQLException {
        return DriverManager.getConnection(
                "jdbc:postgresql://" + host() + ":" + ports.postgres() + "/" + name,
                "exchange",
                secret("postgres.password"));
    }

    /** Reads a secret that the launcher generated. */
    public String secret(final String name) {
        return Unchecked.get(() ->
                Files.readString(dataFolder.resolve("secrets").resolve(name)).strip());
    }

    /** Returns the launcher's output so far. */
    public String consoleText() {
        return text(console());
    }

    /** Returns the contents of a process's log. */
    public String log(final String process) {
        return text(dataFolder.resolve("logs").resolve(process + ".log"));
    }

    private static String text(final Path file) {
        return Unchecked.get(() -> Files.exists(file) ? Files.readString(file) : "");
    }

    @Override
    public void close() {
        if (launcher != null && launcher.isAlive()) {
            stop();
        }
    }

    private Path console() {
        return dataFolder.resolveSibling(dataFolder.getFileName() + "-console.txt");
    }

    private ProcessBuilder command(final String... arguments) {
        final List<String> words = new ArrayList<>();
        words.add((List.of(arguments).contains("run") ? launcherFile : operatorsFile).toString());
        words.addAll(List.of(arguments));
        final ProcessBuilder builder = new ProcessBuilder(words).redirectErrorStream(true);
        builder.environment().putAll(environment);
        builder.environment().put("ENABLE_TEST_ACCOUNTS", environment.getOrDefault("ENABLE_TEST_ACCOUNTS", "true"));
        return builder;
    }
}
