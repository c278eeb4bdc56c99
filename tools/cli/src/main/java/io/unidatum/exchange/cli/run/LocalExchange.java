package io.unidatum.exchange.cli.run;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.embedded.PostgresServer;
import io.unidatum.exchange.cli.embedded.RedisServer;
import io.unidatum.exchange.cli.running.Distribution;
import io.unidatum.exchange.cli.running.Health;
import io.unidatum.exchange.cli.running.LocalDataFolder;
import io.unidatum.exchange.cli.running.ProcessNames;
import io.unidatum.exchange.cli.running.RequiredPorts;
import io.unidatum.exchange.cli.settings.InstanceSettings;
import io.unidatum.exchange.cli.settings.OptionalEndpoints;
import io.unidatum.exchange.cli.settings.PostgresSettings;
import io.unidatum.exchange.gateway.protocol.binary.BinaryContext;
import io.unidatum.exchange.gateway.protocol.fix.session.FixContext;
import io.unidatum.exchange.gateway.protocol.fix.session.FixPurpose;
import io.unidatum.exchange.gateway.settings.TlsFiles;
import io.unidatum.exchange.protocol.MemberEndpoints;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * Defines the processes of a single-machine exchange and how to start them. They run the same commands as in
 * production, with all settings passed in the environment. Immutable.
 */
final class LocalExchange {
    /** Set for every JVM of a local exchange. The launcher script reads it to choose the JVM options. */
    static final String SHARED_MACHINE = "EXCHANGE_SHARED_MACHINE";

    private static final int STOP_FIRST = 1;
    private static final int STOP_CONSUMERS = 2;
    private static final int STOP_NODES = 3;
    private static final int STOP_SERVERS = 4;

    /** The time that a stopping node needs after its snapshot, to hand over and to close its files. */
    private static final int NODE_CLOSE_S = 3;

    /** Processes off the trading path. They run at a lower priority, and catch up when the machine is less busy. */
    private static final Set<String> LOW_PRIORITY = Set.of(
            ProcessNames.LEDGER,
            ProcessNames.MARKET_DATA,
            ProcessNames.ACCOUNTS,
            ProcessNames.VAULT,
            ProcessNames.GATE,
            ProcessNames.DEVNET);

    private final RunOptions options;
    private final ExplicitSettings given;
    private final LocalDataFolder folder;
    private final String host;
    private final int accountsPort;
    private final int vaultPort;
    private final boolean ownVault;
    private final Optional<LocalEthereum> ethereum;
    private final Map<String, String> environment;
    private final List<MemberEndpoints> members;

    LocalExchange(
            final RunOptions options,
            final ExplicitSettings given,
            final LocalDataFolder folder,
            final Path aeronFolder) {
        this.options = options;
        this.given = given;
        this.folder = folder;
        this.host = options.network.connectHost();
        // Fall back to a free port, so that scripts that run several exchanges need not set ACCOUNTS_PORT.
        this.accountsPort = port("ACCOUNTS_PORT", options.accounts.get().port);
        // Anyone can mint funds on the development node, so it is used only with test accounts.
        this.ethereum = given.isGiven("NETWORKS_FILE") || !testAccounts() || options.ethereum.isOff()
                ? Optional.empty()
                : LocalEthereum.find(
                        options.ethereum,
                        folder.root().resolve(ProcessNames.ETHEREUM),
                        host,
                        port("ETHEREUM_DEVNET_PORT", options.ethereum.port));
        this.vaultPort = port("VAULT_PORT", options.vault.get().port);
        this.ownVault = !given.isGiven("VAULT_URL")
                && (ethereum.isPresent()
                        || options.networks.load(options.data).stream()
                                .anyMatch(network -> network.payoutKey() != null));
        final String hosts = given.isGiven("CLUSTER_HOSTS")
                ? given.values().get("CLUSTER_HOSTS")
                : String.join(",", Collections.nCopies(ProcessNames.MEMBERS, host));
        this.members = MemberEndpoints.parse(hosts, options.cluster.basePort);
        this.environment = environment(hosts, aeronFolder);
    }

    private int port(final String name, final int port) {
        return given.isGiven(name) ? port : RequiredPorts.portOrEphemeral(options.network.bindHost, port);
    }

    /** The host name or address at which clients on this machine reach everything. */
    String host() {
        return host;
    }

    List<MemberEndpoints> members() {
        return members;
    }

    /** Returns the settings passed to the processes, by name, without secrets. */
    Map<String, String> settings() {
        return Map.copyOf(environment);
    }

    boolean ownPostgres() {
        return !given.isGiven("POSTGRES_HOST");
    }

    boolean ownRedis() {
        return !given.isGiven("REDIS_HOST") && !given.isGiven("REDIS_SENTINELS");
    }

    /** Returns the number of market data publishers to start. */
    int publishers() {
        return options.gateway.hasPublishers() ? options.copies.marketDataPublishers : 0;
    }

    boolean ownAccounts() {
        return !given.isGiven("ACCOUNTS_STATUS") || !options.gateway.accounts().isEmpty();
    }

    boolean ownDevnet() {
        return !given.isGiven("DECOIN_NODE_URL");
    }

    /** Returns the development Ethereum node; empty if anvil is missing or not used, as with {@code NETWORKS_FILE}. */
    Optional<LocalEthereum> ethereum() {
        return ethereum;
    }

    /** Returns whether to start a vault: a network has payouts and no external vault is configured. */
    boolean ownVault() {
        return ownVault;
    }

    /** Returns whether to start a DeCoin gate: there are several ledger adapters and no external gate. */
    boolean ownGate() {
        return (ownDevnet() || options.decoin.isOn())
                && options.copies.ledgers > 1
                && !given.isGiven("DECOIN_GATE_URL");
    }

    boolean testAccounts() {
        return !given.isGiven("ENABLE_TEST_ACCOUNTS") || options.gateway.ctx.testAccounts;
    }

    String restUrl() {
        return restUrl(0);
    }

    /** Returns the gateways' REST URLs in instance order. */
    List<String> restUrls() {
        return each(options.copies.gateways, this::restUrl);
    }

    /** Returns the gateways' WebSocket URLs in instance order. */
    List<String> webSocketUrls() {
        return each(
                options.copies.gateways,
                copy -> (isTls() ? "wss://" : "ws://") + host + ":" + (options.gateway.ctx.webSocketPort + copy));
    }

    /** Returns the gateways' binary endpoints in instance order; empty if the binary port is disabled. */
    List<String> binaryAddresses() {
        final BinaryContext binary = options.binary.get();
        final TlsFiles files = options.data.tls(binary.certFile, binary.keyFile);
        return binary.port != 0 && files.isSafe(options.network.bindHost, testAccounts(), binary.tlsByProxy)
                ? each(options.copies.gateways, copy -> host + ":" + (options.binary.get().port + copy))
                : List.of();
    }

    /** Returns the gateways' FIX order entry endpoints in instance order; empty if FIX is disabled. */
    List<String> fixAddresses() {
        final FixContext fix = options.fix.get();
        final TlsFiles files = options.data.tls(fix.certFile, fix.keyFile);
        return fix.port != 0 && files.isSafe(options.network.bindHost, testAccounts(), fix.tlsByProxy)
                ? each(
                        options.copies.gateways,
                        copy -> host + ":" + fixPorts(copy).get(0))
                : List.of();
    }

    /** Returns a gateway instance's FIX ports, one per {@link FixPurpose}. */
    private List<Integer> fixPorts(final int copy) {
        return FixPurpose.ports(options.fix.get().port + FixPurpose.values().length * copy);
    }

    private String restUrl(final int copy) {
        return (isTls() ? "https://" : "http://") + host + ":" + (options.gateway.ctx.restPort + copy);
    }

    /** Returns the host:port of a gateway's internal plaintext status endpoint. */
    String gatewayStatus(final int copy) {
        return host + ":" + (options.tls.healthPort(options.gateway) + copy);
    }

    String marketDataStatus(final int copy) {
        return host + ":" + (options.marketData.get().statusPort + copy);
    }

    String ledgerStatus(final int copy) {
        return host + ":" + (options.ledger.adapter.statusPort + copy);
    }

    boolean isTls() {
        return options.tls.files(options.data).isPresent();
    }

    void checkPorts() {
        final String bound = options.network.bindHost;
        final RequiredPorts check = new RequiredPorts();
        for (int copy = 0; copy < options.copies.gateways; copy++) {
            check.tcp(bound, options.gateway.ctx.restPort + copy, "REST_PORT")
                    .tcp(bound, options.gateway.ctx.webSocketPort + copy, "WS_PORT");
            if (isTls()) {
                check.tcp(bound, options.tls.statusPort + copy, "GATEWAY_STATUS_PORT");
            }
            if (options.binary.get().port != 0) {
                check.tcp(bound, options.binary.get().port + copy, "BINARY_PORT");
            }
            if (options.fix.get().port != 0) {
                fixPorts(copy).forEach(port -> check.tcp(bound, port, "FIX_PORT"));
            }
        }
        for (int copy = 0; copy < publishers(); copy++) {
            check.udp(bound, options.marketData.get().feedPort + copy, "MARKET_DATA_PORT")
                    .tcp(bound, options.marketData.get().statusPort + copy, "MARKET_DATA_STATUS_PORT");
        }
        for (int copy = 0; copy < options.copies.ledgers; copy++) {
            check.tcp(bound, options.ledger.adapter.statusPort + copy, "LEDGER_STATUS_PORT");
        }
        if (ownAccounts()) {
            check.tcp(bound, accountsPort, "ACCOUNTS_PORT");
        }
        ethereum.ifPresent(node -> check.tcp(bound, node.port(), "ETHEREUM_DEVNET_PORT"));
        if (ownVault) {
            check.tcp(bound, vaultPort, "VAULT_PORT");
        }
        if (ownPostgres()) {
            check.tcp(bound, options.postgres.server.port, "POSTGRES_PORT");
        }
        if (ownRedis()) {
            check.tcp(bound, options.redis.port, "REDIS_PORT");
        }
        if (ownGate()) {
            check.tcp(bound, options.gate.get().port, "DECOIN_GATE_PORT")
                    .tcp(bound, options.gate.get().statusPort, "DECOIN_GATE_STATUS_PORT");
        }
        if (ownDevnet()) {
            check.tcp(bound, options.devnet.get().port, "DECOIN_DEVNET_PORT");
        }
        for (final MemberEndpoints member : members) {
            if (RequiredPorts.isLocalAddress(member.host())) {
                check.member(member);
            }
        }
        check.run();
    }

    Optional<PostgresServer> postgresServer() {
        return ownPostgres()
                ? Optional.of(new PostgresServer(
                        folder.binaries(),
                        folder.root().resolve(ProcessNames.POSTGRES),
                        options.network.bindHost,
                        options.postgres.server.port,
                        options.postgres.server.database,
                        options.postgres.server.user,
                        options.postgres.password(options.data)))
                : Optional.empty();
    }

    Optional<RedisServer> redisServer() {
        return ownRedis()
                ? Optional.of(new RedisServer(
                        folder.binaries(),
                        folder.root().resolve(ProcessNames.REDIS),
                        options.network.bindHost,
                        options.redis.port,
                        options.redis.address(options.data).login()))
                : Optional.empty();
    }

    ProcessSpec postgres(final PostgresServer server) {
        return server(ProcessNames.POSTGRES, "INT", LowPriority.of(server.command()), server::isReady);
    }

    ProcessSpec redis(final RedisServer server) {
        return server(ProcessNames.REDIS, "TERM", server.command(), server::isReady);
    }

    ProcessSpec ethereum(final LocalEthereum node) {
        return server(
                ProcessNames.ETHEREUM, "TERM", LowPriority.of(node.command(options.network.bindHost)), node::isReady);
    }

    ProcessSpec node(final MemberEndpoints member) {
        final String name = "node-" + member.memberId();
        final ProcessSpec spec = component(
                name, STOP_NODES, options.firstSite.isSet() ? "standby" : "node", () -> Health.of(member.status())
                        .ok());
        spec.environment().put("CLUSTER_MEMBER_ID", Integer.toString(member.memberId()));
        // Override CLUSTER_DIR, which all members would otherwise share.
        spec.environment().put("CLUSTER_DIR", folder.root().resolve(name).toString());
        return spec;
    }

    /** Returns the specifications of all gateway, market data, ledger, accounts and vault instances. */
    List<ProcessSpec> copies() {
        final List<ProcessSpec> specs = new ArrayList<>();
        for (int copy = 0; copy < options.copies.gateways; copy++) {
            final String status = gatewayStatus(copy);
            final List<String> ports = new ArrayList<>(List.of("REST_PORT", "WS_PORT"));
            if (options.binary.get().port != 0) {
                ports.add("BINARY_PORT");
            }
            if (isTls()) {
                ports.add("GATEWAY_STATUS_PORT");
            }
            final ProcessSpec gateway = copy(
                    ProcessNames.GATEWAY,
                    STOP_FIRST,
                    copy,
                    () -> Health.of(status).ok(),
                    ports.toArray(String[]::new));
            if (options.fix.get().port != 0) {
                gateway.environment()
                        .put("FIX_PORT", Integer.toString(fixPorts(copy).get(0)));
            }
            specs.add(gateway);
        }
        for (int copy = 0; copy < publishers(); copy++) {
            final String status = marketDataStatus(copy);
            specs.add(copy(
                    ProcessNames.MARKET_DATA,
                    STOP_CONSUMERS,
                    copy,
                    () -> Health.of(status).ok(),
                    "MARKET_DATA_PORT",
                    "MARKET_DATA_STATUS_PORT"));
        }
        for (int copy = 0; copy < options.copies.ledgers; copy++) {
            final String status = ledgerStatus(copy);
            specs.add(copy(
                    ProcessNames.LEDGER,
                    STOP_CONSUMERS,
                    copy,
                    () -> Health.of(status).ok(),
                    "LEDGER_STATUS_PORT"));
        }
        if (ownAccounts()) {
            final String people = host + ":" + accountsPort;
            specs.add(component(ProcessNames.ACCOUNTS, STOP_FIRST, ProcessNames.ACCOUNTS, () -> Health.of(people)
                    .ok()));
        }
        if (ownVault) {
            final String vault = host + ":" + vaultPort;
            specs.add(component(ProcessNames.VAULT, STOP_CONSUMERS, ProcessNames.VAULT, () -> Health.of(vault)
                    .ok()));
        }
        return specs;
    }

    /** Returns an operator's command with the settings of this exchange. */
    ProcessBuilder command(final String... words) {
        final ProcessBuilder command = new ProcessBuilder(launcher().toString());
        command.command().addAll(List.of(words));
        command.environment().putAll(environment);
        return command;
    }

    /** Returns the settings with which the launcher itself reaches PostgreSQL. */
    PostgresSettings postgresSettings() {
        if (ownPostgres()) {
            options.postgres.server.host = host;
        }
        return options.postgres;
    }

    ProcessSpec gate() {
        final String status = host + ":" + options.gate.get().statusPort;
        // A degraded gate counts as ready, because the DeCoin node may be unavailable.
        return component(ProcessNames.GATE, STOP_SERVERS, ProcessNames.GATE, () -> Health.of(status)
                .ok());
    }

    ProcessSpec devnet() {
        final String url = environment.get("DECOIN_NODE_URL");
        return component(ProcessNames.DEVNET, STOP_SERVERS, ProcessNames.DEVNET, () -> Health.get(url + "/health")
                .ok());
    }

    private ProcessSpec copy(
            final String part, final int stopStep, final int copy, final BooleanSupplier ready, final String... ports) {
        final ProcessSpec spec = component(InstanceSettings.name(part, copy), stopStep, part, ready);
        spec.environment().put("INSTANCE", Integer.toString(copy));
        for (final String port : ports) {
            spec.environment().merge(port, Integer.toString(copy), LocalExchange::sum);
        }
        return spec;
    }

    private static String sum(final String port, final String copy) {
        return Integer.toString(Integer.parseInt(port) + Integer.parseInt(copy));
    }

    private static List<String> each(final int copies, final IntFunction<String> name) {
        return IntStream.range(0, copies).mapToObj(name).toList();
    }

    private ProcessSpec component(
            final String name, final int stopStep, final String command, final BooleanSupplier ready) {
        final List<String> words = List.of(launcher().toString(), command);
        final Map<String, String> own = new HashMap<>(environment);
        own.put(SHARED_MACHINE, "true");
        return new ProcessSpec(
                name,
                stopStep,
                "TERM",
                wrapped(name, LOW_PRIORITY.contains(command) ? LowPriority.of(words) : words),
                own,
                folder.log(name),
                ready);
    }

    private List<String> wrapped(final String name, final List<String> command) {
        final List<String> words = new ArrayList<>();
        options.run.processWrapper(options.data).ifPresent(wrapper -> words.addAll(List.of(wrapper.toString(), name)));
        words.addAll(command);
        return words;
    }

    private ProcessSpec server(
            final String name, final String signal, final List<String> command, final BooleanSupplier ready) {
        return new ProcessSpec(name, STOP_SERVERS, signal, wrapped(name, command), Map.of(), folder.log(name), ready);
    }

    private static Path launcher() {
        final Path script =
                Distribution.home().orElse(Path.of(".")).resolve("bin").resolve("exchange");
        if (!Files.isExecutable(script)) {
            throw new UserError("the launcher script " + script + " is not there: start 'run' by bin/exchange");
        }
        return script;
    }

    private Map<String, String> environment(final String hosts, final Path aeronFolder) {
        final Map<String, String> values = given.values();
        values.put("DATA_DIR", folder.root().toString());
        unlessGiven(values, SharedMemory.SETTING, aeronFolder.toString());
        values.put("CLUSTER_HOSTS", hosts);
        values.put("ENABLE_TEST_ACCOUNTS", Boolean.toString(testAccounts()));
        unlessGiven(values, "OWN_HOST", host);
        final int snapshotSeconds = Math.max(0, options.run.stopTimeoutSeconds - NODE_CLOSE_S);
        unlessGiven(values, "SNAPSHOT_ON_STOP_S", Integer.toString(snapshotSeconds));
        unlessGiven(values, "POSTGRES_HOST", host);
        unlessGiven(values, "REDIS_HOST", host);
        final int publishers = publishers();
        unlessGiven(values, "MARKET_DATA_FEED", endpoints(options.marketData.get().feedPort, publishers));
        unlessGiven(values, "MARKET_DATA_STATUS", endpoints(options.marketData.get().statusPort, publishers));
        unlessGiven(values, "LEDGER_STATUS", endpoints(options.ledger.adapter.statusPort, options.copies.ledgers));
        unlessGiven(values, "ACCOUNTS_PORT", Integer.toString(accountsPort));
        unlessGiven(values, "ACCOUNTS_STATUS", endpoints(accountsPort, 1));
        // Browsers create passkeys only for host names, not for IP addresses.
        unlessGiven(values, "PUBLIC_URL", restUrl().replace("//127.0.0.1:", "//localhost:"));
        if (testAccounts()) {
            unlessGiven(values, "SIGN_UP", "true");
            unlessGiven(values, "PROOF_INTERVAL_S", "60");
            unlessGiven(values, "MAIL_SERVER", "show");
            unlessGiven(values, "ADDRESS_WAIT_MINUTES", "1");
        }
        ethereum.ifPresent(
                node -> values.put("NETWORKS_FILE", node.networksFile().toString()));
        if (ownVault) {
            values.put("VAULT_PORT", Integer.toString(vaultPort));
            values.put("VAULT_URL", "http://" + host + ":" + vaultPort);
        }
        if (ownGate()) {
            values.put("DECOIN_GATE_URL", "http://" + host + ":" + options.gate.get().port);
        }
        if (ownDevnet()) {
            values.put("DECOIN_NODE_URL", "http://" + host + ":" + options.devnet.get().port);
            unlessGiven(
                    values,
                    "DECOIN_DEVNET_DIR",
                    folder.root().resolve(ProcessNames.DEVNET).toString());
            unlessGiven(values, "DECOIN_DEVNET_RAISED_STAKE", "true");
            unlessGiven(values, "DECOIN_DEVELOPMENT_FUNDING", "true");
            unlessGiven(values, "DEPOSIT_CONFIRMATIONS", "1");
        }
        values.values().removeIf(String::isEmpty);
        return values;
    }

    private String endpoints(final int firstPort, final int copies) {
        return new OptionalEndpoints(each(copies, copy -> host + ":" + (firstPort + copy))).toString();
    }

    private void unlessGiven(final Map<String, String> values, final String name, final String value) {
        if (!given.isGiven(name)) {
            values.put(name, value);
        }
    }
}
