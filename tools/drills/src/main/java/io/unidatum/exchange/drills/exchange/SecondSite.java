package io.unidatum.exchange.drills.exchange;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.runtime.Ed25519Key;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A second site and a witness, set up as described in docs/operators/second-site.md. The blockchain nodes represent the
 * outside world and belong to neither site. Not thread safe.
 */
public final class SecondSite implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(120);
    private static final String HOST = "127.0.0.1";
    private static final String GATEWAY_KEY = "gateway.key";

    /** The marker file without which {@code run} rejects a non-empty data folder. */
    private static final String FOLDER_MARK = ".exchange-data";

    private final RunningExchange first;
    private final RunningExchange second;
    private final Path secrets;
    private final String witnessAddress;
    private Process witness;

    /** Starts the witness and configures both sites. Call before the first site starts. */
    public SecondSite(final RunningExchange first, final Path launcher) throws IOException {
        this.first = first;
        final Ports ports = first.ports().others();
        second = new RunningExchange(launcher, first.dataFolder().resolveSibling("second"), Map.of(), ports);
        witnessAddress = HOST + ":" + ports.witness();
        secrets = Files.createDirectories(second.dataFolder().resolve("secrets"));
        Files.writeString(secrets.resolve("promotion.secret"), UUID.randomUUID().toString());
        first.set("WITNESS", witnessAddress)
                .set(
                        "STANDBYS",
                        second.members().stream().map(MemberEndpoints::status).collect(Collectors.joining(",")));
        second.set("STANDBY_OF", String.join(",", HOST, HOST, HOST))
                .set("STANDBY_OF_BASE_PORT", first.ports().first())
                .set("STANDBY_POSTGRES", HOST + ":" + first.ports().postgres())
                .set("WITNESS_PORT", ports.witness())
                .set("VAULT_PORT", ports.vault())
                .set("DECOIN_NODE_URL", first.decoin().url())
                .set("DECOIN_DEVELOPMENT_FUNDING", true)
                .set("DEPOSIT_CONFIRMATIONS", 1)
                .set("RECONCILE_INTERVAL_S", 0);
        for (int member = 0; member < RunningExchange.NODES.size(); member++) {
            // The standbys share a host here, so each needs a different relay port.
            second.processes()
                    .addSettings(
                            RunningExchange.NODES.get(member),
                            Map.of("STANDBY_POSTGRES_PORT", Integer.toString(ports.relay(member))));
        }
        startWitness();
    }

    public RunningExchange exchange() {
        return second;
    }

    /** Starts the second site and waits until it has caught up. The first site must be running. */
    public void start() throws IOException, SQLException {
        try (DirectoryStream<Path> files =
                Files.newDirectoryStream(first.dataFolder().resolve("secrets"))) {
            for (final Path file : files) {
                if (!file.endsWith(GATEWAY_KEY)) {
                    Files.copy(file, secrets.resolve(file.getFileName()));
                }
            }
        }
        if (first.ethereum().isPresent()) {
            second.set("NETWORKS_FILE", first.networksFile());
        }
        Files.copy(first.dataFolder().resolve(FOLDER_MARK), second.dataFolder().resolve(FOLDER_MARK));
        final Path replica = second.dataFolder().resolve("postgres");
        DatabaseBackup.take(first, replica);
        Files.createFile(replica.resolve("standby.signal"));
        Files.writeString(
                replica.resolve("postgresql.auto.conf"),
                "primary_conninfo = 'host=%s port=%d user=exchange password=%s'%n"
                        .formatted(HOST, second.ports().relay(0), first.secret("postgres.password")));
        second.start();
        if (first.ethereum().isPresent()) {
            final String vault = HOST + ":" + second.ports().vault();
            first.processes().addSettings("vault", Map.of("VAULT_STANDBY", vault));
            first.processes().terminate("vault");
            Await.until("the vault keeps a copy", TIMEOUT, () -> "UP"
                    .equals(second.getJson("http://" + vault + "/health")
                            .path("status")
                            .asText()));
        }
        awaitFollowing();
    }

    /** Waits until each standby, and the replica, is less than a second behind. */
    public void awaitFollowing() {
        Await.until(
                "the second site follows",
                TIMEOUT,
                () -> standbys().allMatch(health -> "UP"
                                .equals(health.path("status").asText()))
                        && second.nodeHealth(0).path("postgresLagMs").asLong(Long.MAX_VALUE) < 1_000);
    }

    /** Returns the health of each standby. */
    public Stream<JsonNode> standbys() {
        return IntStream.range(0, RunningExchange.NODES.size()).mapToObj(second::nodeHealth);
    }

    /** Runs {@code exchange promote} and returns what it printed. */
    public String promote(final int expectedExit, final boolean usesWitness, final String... options)
            throws IOException {
        final List<String> words = new ArrayList<>(List.of(
                "promote",
                "--gateway-key",
                Ed25519Key.load(secrets.resolve(GATEWAY_KEY)).publicKeyHex()));
        if (usesWitness) {
            words.addAll(List.of("--ask-witness", witnessAddress));
        }
        words.addAll(List.of(options));
        return second.run(expectedExit, words.toArray(String[]::new));
    }

    public void startWitness() {
        witness = second.launch(second.dataFolder().resolveSibling("witness.txt"), "witness");
        Await.until("the witness answers", TIMEOUT, () -> witnessHealth().has("leases"));
    }

    public JsonNode witnessHealth() {
        return second.getJson("http://" + witnessAddress + "/health");
    }

    /** Restarts the witness without its file, as after the loss of its host. */
    public void reinstallWitness() throws IOException {
        killWitness();
        Files.delete(second.dataFolder().resolve("witness"));
        startWitness();
    }

    public void killWitness() {
        Processes.awaitEnd(witness.destroyForcibly().toHandle());
    }

    @Override
    public void close() {
        second.close();
        killWitness();
    }
}
