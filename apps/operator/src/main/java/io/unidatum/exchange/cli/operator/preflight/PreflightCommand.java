package io.unidatum.exchange.cli.operator.preflight;

import io.unidatum.exchange.accounts.AccountsContext;
import io.unidatum.exchange.cli.base.LogConfigurator;
import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.operator.backup.BackupCheck;
import io.unidatum.exchange.cli.operator.backup.PostgresDump;
import io.unidatum.exchange.cli.running.RequiredPorts;
import io.unidatum.exchange.cli.settings.ApiKeySettings;
import io.unidatum.exchange.cli.settings.BackupKeySettings;
import io.unidatum.exchange.cli.settings.BackupSettings;
import io.unidatum.exchange.cli.settings.ClusterCommand;
import io.unidatum.exchange.cli.settings.ComponentSettings;
import io.unidatum.exchange.cli.settings.DecoinSettings;
import io.unidatum.exchange.cli.settings.DeskSettings;
import io.unidatum.exchange.cli.settings.GateSecretSettings;
import io.unidatum.exchange.cli.settings.GatewaySettings;
import io.unidatum.exchange.cli.settings.LedgerSettings;
import io.unidatum.exchange.cli.settings.NeedsAllCommands;
import io.unidatum.exchange.cli.settings.NetworksSettings;
import io.unidatum.exchange.cli.settings.NodeKeySettings;
import io.unidatum.exchange.cli.settings.OperatorSettings;
import io.unidatum.exchange.cli.settings.PostgresSettings;
import io.unidatum.exchange.cli.settings.PublicTlsSettings;
import io.unidatum.exchange.cli.settings.RedisSettings;
import io.unidatum.exchange.cli.settings.ReportsSettings;
import io.unidatum.exchange.cli.settings.SettingCheck;
import io.unidatum.exchange.cli.settings.SettingSource;
import io.unidatum.exchange.cli.settings.UsesRunningSettings;
import io.unidatum.exchange.cli.settings.VaultSecretSettings;
import io.unidatum.exchange.custody.trial.NetworkTrial;
import io.unidatum.exchange.decoin.gate.GateContext;
import io.unidatum.exchange.gateway.protocol.binary.BinaryContext;
import io.unidatum.exchange.gateway.protocol.fix.session.FixContext;
import io.unidatum.exchange.gateway.protocol.fix.session.FixPurpose;
import io.unidatum.exchange.gateway.settings.TlsFiles;
import io.unidatum.exchange.marketdata.MarketDataContext;
import io.unidatum.exchange.node.ExchangeNodeContext;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.vault.VaultContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code exchange preflight}: checks that a host is ready for production. */
@Command(
        name = "preflight",
        description = "Checks whether this host is ready to run processes of the exchange with real money, and says "
                + "what to do if not. Changes nothing.",
        footer = {
            "",
            "Example: exchange preflight node gateway",
            "Run it as the user that runs the exchange. Exit code 1 if something is wrong; BEWARE is advice."
        })
public final class PreflightCommand extends ClusterCommand
        implements UsesRunningSettings, NeedsAllCommands, ReportsSettings {
    @Mixin
    private final ComponentSettings<ExchangeNodeContext> node = new ComponentSettings<>(new ExchangeNodeContext());

    @Mixin
    private NodeKeySettings nodeKey;

    @Mixin
    private GatewaySettings gateway;

    @Mixin
    private PublicTlsSettings tls;

    @Mixin
    private final ComponentSettings<BinaryContext> binary = new ComponentSettings<>(new BinaryContext());

    @Mixin
    private final ComponentSettings<FixContext> fix = new ComponentSettings<>(new FixContext());

    @Mixin
    private ApiKeySettings apiKeys;

    @Mixin
    private final ComponentSettings<MarketDataContext> marketData = new ComponentSettings<>(new MarketDataContext());

    @Mixin
    private LedgerSettings ledger;

    @Mixin
    private DecoinSettings decoin;

    @Mixin
    private NetworksSettings networks;

    @Mixin
    private final ComponentSettings<VaultContext> vault = new ComponentSettings<>(new VaultContext());

    @Mixin
    private VaultSecretSettings vaultSecret;

    @Mixin
    private final ComponentSettings<GateContext> gate = new ComponentSettings<>(new GateContext());

    @Mixin
    private GateSecretSettings gateSecret;

    @Mixin
    private final ComponentSettings<AccountsContext> accounts = new ComponentSettings<>(new AccountsContext());

    @Mixin
    private OperatorSettings operator;

    @Mixin
    private DeskSettings desk;

    @Mixin
    private BackupSettings backup;

    @Mixin
    private BackupKeySettings backupKey;

    @Mixin
    private PostgresSettings postgres;

    @Mixin
    private RedisSettings redis;

    @Parameters(
            paramLabel = "PROCESS",
            arity = "1..*",
            description = "Processes to check: node, gateway, market-data, ledger, accounts, vault, decoin-gate, desk, "
                    + "backups")
    private List<String> processes;

    private final SettingSource source;

    public PreflightCommand(final SettingSource source) {
        this.source = source;
    }

    @Override
    public Integer call() throws InterruptedException {
        final Set<HostProcess> parts = HostProcess.of(processes);
        LogConfigurator.level("error");
        final Findings findings = new Findings(out());
        settings(parts, findings);
        machine(parts, findings);
        ports(parts, findings);
        secrets(parts, findings);
        servers(parts, findings);
        rules(parts, findings);
        out().println();
        out().println(
                        findings.failures() == 0
                                ? "This host is ready"
                                        + (findings.warnings() == 0 ? "." : "; review the lines marked BEWARE.")
                                : "This host is not ready: " + findings.failures() + " FAILED.");
        return findings.failures() == 0 ? 0 : 1;
    }

    private void settings(final Set<HostProcess> parts, final Findings findings) {
        source.warnings().forEach(warning -> findings.warn("settings", warning));
        final Map<String, String> options =
                SettingCheck.options(spec.commandLine().getParseResult());
        for (final HostProcess part : parts) {
            new SettingCheck(source)
                    .problem(spec.root().subcommands().get(part.command()), options)
                    .ifPresent(problem -> findings.fail("settings", part.command() + " would not start: " + problem));
        }
    }

    private void machine(final Set<HostProcess> parts, final Findings findings) throws InterruptedException {
        final MachineCheck machine = new MachineCheck(parts, findings);
        machine.address(
                network.bindHost,
                parts.contains(HostProcess.NODE) ? member() : cluster.members().get(0));
        machine.memory("server".equals(System.getenv("JVM_PROFILE")), network.aeronFolder(data));
        JavaCheck.ofThisJvm().run(findings);
        JavaAgeCheck.ofThisJvm().run(findings);
        machine.files();
        machine.clock();
        new DiskCheck(data.dataDir(), findings).run(parts.contains(HostProcess.NODE), node.get().fileSyncLevel);
    }

    private MemberEndpoints member() {
        if (node.get().memberId >= cluster.members().size()) {
            throw new UserError("CLUSTER_MEMBER_ID=" + node.get().memberId + ": CLUSTER_HOSTS has the members 0 to "
                    + (cluster.members().size() - 1) + " only");
        }
        return cluster.members().get(node.get().memberId);
    }

    private void ports(final Set<HostProcess> parts, final Findings findings) {
        final PortsCheck check = new PortsCheck(findings);
        final String host = network.bindHost;
        final String at = network.connectHost() + ":";
        if (parts.contains(HostProcess.NODE)) {
            check.run(HostProcess.NODE, member().status(), new RequiredPorts().member(member()));
        }
        if (parts.contains(HostProcess.GATEWAY)) {
            final RequiredPorts ports = new RequiredPorts()
                    .tcp(host, gateway.ctx.restPort, "REST_PORT")
                    .tcp(host, gateway.ctx.webSocketPort, "WS_PORT");
            if (binary.get().port != 0) {
                ports.tcp(host, binary.get().port, "BINARY_PORT");
            }
            if (fix.get().port != 0) {
                FixPurpose.ports(fix.get().port).forEach(port -> ports.tcp(host, port, "FIX_PORT"));
            }
            if (tls.files(data).isPresent()) {
                ports.tcp(host, tls.statusPort, "GATEWAY_STATUS_PORT");
            }
            check.run(HostProcess.GATEWAY, at + tls.healthPort(gateway), ports);
        }
        if (parts.contains(HostProcess.MARKET_DATA)) {
            check.run(
                    HostProcess.MARKET_DATA,
                    at + marketData.get().statusPort,
                    new RequiredPorts()
                            .udp(host, marketData.get().feedPort, "MARKET_DATA_PORT")
                            .tcp(host, marketData.get().statusPort, "MARKET_DATA_STATUS_PORT"));
        }
        if (parts.contains(HostProcess.LEDGER)) {
            check.run(HostProcess.LEDGER, host, ledger.adapter.statusPort, "LEDGER_STATUS_PORT");
        }
        if (parts.contains(HostProcess.ACCOUNTS)) {
            check.run(HostProcess.ACCOUNTS, host, accounts.get().port, "ACCOUNTS_PORT");
        }
        if (parts.contains(HostProcess.VAULT)) {
            check.run(HostProcess.VAULT, host, vault.get().port, "VAULT_PORT");
        }
        if (parts.contains(HostProcess.GATE)) {
            check.run(
                    HostProcess.GATE,
                    at + gate.get().statusPort,
                    new RequiredPorts()
                            .tcp(host, gate.get().port, "DECOIN_GATE_PORT")
                            .tcp(host, gate.get().statusPort, "DECOIN_GATE_STATUS_PORT"));
        }
        if (parts.contains(HostProcess.DESK)) {
            check.run(HostProcess.DESK, desk.host, desk.port, "DESK_PORT");
        }
        if (parts.contains(HostProcess.BACKUPS)) {
            check.run(HostProcess.BACKUPS, host, backup.statusPort, "BACKUP_STATUS_PORT");
        }
    }

    private void secrets(final Set<HostProcess> parts, final Findings findings) {
        final SecretsCheck check = new SecretsCheck(findings);
        if (parts.contains(HostProcess.NODE)) {
            check.key(data.resolve(nodeKey.keyFile), "NODE_KEY_FILE");
        }
        if (parts.contains(HostProcess.GATEWAY)) {
            check.key(data.resolve(gateway.ctx.keyFile), "GATEWAY_KEY_FILE");
            if (apiKeys.masterSecret == null) {
                check.text(data.resolve(apiKeys.masterSecretFile), "API_MASTER_SECRET_FILE");
            }
        }
        if (parts.contains(HostProcess.LEDGER)) {
            check.key(data.resolve(ledger.adapter.adapterKeyFile), "ADAPTER_KEY_FILE");
            if (decoin.isOn()) {
                check.text(data.resolve(ledger.custodySeedFile), "CUSTODY_SEED_FILE");
            }
            check.expect(data.resolve(ledger.custody.custodianSecretFile));
            if (Files.exists(data.resolve(ledger.backEnd.secretFile))) {
                check.text(data.resolve(ledger.backEnd.secretFile), "BACK_END_SECRET_FILE");
                if (apiKeys.masterSecret == null && !parts.contains(HostProcess.GATEWAY)) {
                    check.text(data.resolve(apiKeys.masterSecretFile), "API_MASTER_SECRET_FILE");
                }
            }
        }
        if (parts.contains(HostProcess.VAULT)) {
            check.text(data.resolve(vault.get().seedFile), "VAULT_SEED_FILE");
        }
        if ((parts.contains(HostProcess.VAULT) || parts.contains(HostProcess.LEDGER) && ledger.custody.vaultUrl != null)
                && vaultSecret.secret == null) {
            check.text(data.resolve(vaultSecret.secretFile), "VAULT_SECRET_FILE");
        }
        if (parts.contains(HostProcess.ACCOUNTS)) {
            check.key(data.resolve(accounts.get().keyFile), "ACCOUNTS_KEY_FILE");
        }
        if ((parts.contains(HostProcess.GATE)
                        || parts.contains(HostProcess.LEDGER) && ledger.settlement.gateUrl != null)
                && gateSecret.secret == null) {
            check.text(data.resolve(gateSecret.secretFile), "DECOIN_GATE_SECRET_FILE");
        }
        if (usesPostgres(parts) && postgres.server.password == null) {
            check.text(data.resolve(postgres.server.passwordFile), "POSTGRES_PASSWORD_FILE");
        }
        if (usesRedis(parts) && redis.password == null) {
            check.text(data.resolve(redis.passwordFile), "REDIS_PASSWORD_FILE");
        }
        if (usesRedis(parts)) {
            redis.sentinelPasswordFile(data).ifPresent(file -> check.text(file, "REDIS_SENTINEL_PASSWORD_FILE"));
        }
        if (!postgres.rootCertFile(data).isEmpty()) {
            check.expect(Path.of(postgres.rootCertFile(data)));
        }
        final Path folder = data.dataDir().resolve("secrets");
        if (parts.contains(HostProcess.GATEWAY)) {
            // These files are optional: the previous master secret, which API keys may still use, and the password of
            // the gateway's own database role.
            check.expect(folder.resolve("api-master-old.secret"));
            check.expect(folder.resolve("gateway.password"));
            check.expect(folder.resolve("webhooks.secret"));
        }
        if (parts.contains(HostProcess.BACKUPS)) {
            check.backupKey(backupKey.file(data));
            check.expect(folder.resolve("backup.password"));
        }
        final TlsFiles files = tls.files(data);
        if (parts.contains(HostProcess.GATEWAY) && files.isPresent()) {
            final Path certificate = Path.of(files.certFile());
            final Path key = Path.of(files.keyFile());
            check.expect(certificate);
            check.expect(key);
            new CertificateCheck(findings, Instant.now()).run("TLS_CERT_FILE", certificate, key);
        }
        check.others(folder);
    }

    private void servers(final Set<HostProcess> parts, final Findings findings) throws InterruptedException {
        if (usesPostgres(parts)) {
            new PostgresCheck(findings, parts.contains(HostProcess.LEDGER) || parts.contains(HostProcess.ACCOUNTS))
                    .run(postgres.connections(data, "preflight"), postgres.server.host);
        }
        if (parts.contains(HostProcess.BACKUPS)) {
            backups(findings);
        }
        if (usesRedis(parts)) {
            new RedisCheck(findings).run(redis.address(data), parts.contains(HostProcess.MARKET_DATA));
        }
        if (parts.contains(HostProcess.LEDGER)) {
            new LedgerLayoutCheck(findings).run(postgres.connections(data, "preflight"));
            if (decoin.isOn()) {
                new DecoinCheck(findings).run(decoin.nodeUrl());
            } else if (!decoin.isSet()) {
                new DecoinCheck(findings).runWithoutNode(postgres.connections(data, "preflight"));
            }
            networks.load(data).forEach(each -> new NetworkTrial(each, findings::report).run());
        }
        final NeighboursCheck neighbours = new NeighboursCheck(findings);
        neighbours.run(
                "nodes", cluster.members().stream().map(MemberEndpoints::status).toList());
        if (parts.contains(HostProcess.GATEWAY)) {
            neighbours.run("market data", gateway.publishers());
            neighbours.run("ledger", gateway.ledgerStatus.all());
        }
    }

    private void backups(final Findings findings) throws InterruptedException {
        backupTargets(findings);
        if (backup.usesPgBackRest()) {
            pgBackRest(findings);
            return;
        }
        dump(findings);
        findings.warn(
                "backups", "each one dumps the whole database, which suits only a small one: see BACKUP_POSTGRES");
    }

    private void backupTargets(final Findings findings) throws InterruptedException {
        try {
            BackupCheck.folder(backup.folder(data));
            findings.ok("BACKUP_FOLDER", "can be written");
        } catch (final IOException ex) {
            findings.fail("BACKUP_FOLDER", ex.getMessage());
        }
        if (backup.repository().isEmpty()) {
            return;
        }
        try {
            BackupCheck.offSite(backup, data)
                    .ifPresentOrElse(
                            doubt -> findings.warn("BACKUP_REPOSITORY", doubt),
                            () -> findings.ok("BACKUP_REPOSITORY", "restic can open it"));
        } catch (final IOException ex) {
            findings.fail("BACKUP_REPOSITORY", ex.getMessage());
        }
    }

    private void pgBackRest(final Findings findings) throws InterruptedException {
        try {
            BackupCheck.pgBackRest(backup, backupKey.required(data), data, postgres.connections(data, "preflight"))
                    .ifPresentOrElse(
                            doubt -> findings.warn("pgBackRest", "can read its repository, but " + doubt),
                            () -> findings.ok(
                                    "pgBackRest", "can read its repository, and PostgreSQL archives its WAL"));
        } catch (final IOException | SQLException | UserError ex) {
            findings.fail("pgBackRest", ex.getMessage());
        }
    }

    private void dump(final Findings findings) throws InterruptedException {
        try {
            new PostgresDump(postgres, data).test();
            findings.ok("pg_dump", "has the server's version, and can read the whole database");
        } catch (final IOException ex) {
            final String grant =
                    ". POSTGRES_USER must be a member of every role that owns tables: " + "GRANT gateway TO exchange";
            final String reason = String.valueOf(ex.getMessage());
            findings.fail("pg_dump", reason + (reason.contains("permission denied") ? grant : ""));
        }
    }

    /** Reports development settings that are unsafe with real funds. */
    private void rules(final Set<HostProcess> parts, final Findings findings) {
        if (parts.contains(HostProcess.GATEWAY)) {
            if (gateway.ctx.testAccounts) {
                findings.fail("ENABLE_TEST_ACCOUNTS", "anybody can trade without a key: set it to false");
            }
        }
        if (parts.contains(HostProcess.ACCOUNTS) && accounts.get().isDevelopment()) {
            findings.fail("MAIL_SERVER", "with 'show', anybody gets any customer's password link: name a mail server");
        }
        if (parts.contains(HostProcess.LEDGER) && ledger.settlement.developmentFunding) {
            findings.fail("DECOIN_DEVELOPMENT_FUNDING", "unbacked DEC would be minted: set it to false");
        }
    }

    private static boolean usesPostgres(final Set<HostProcess> parts) {
        return parts.contains(HostProcess.GATEWAY)
                || parts.contains(HostProcess.LEDGER)
                || parts.contains(HostProcess.ACCOUNTS)
                || parts.contains(HostProcess.BACKUPS);
    }

    private boolean usesRedis(final Set<HostProcess> parts) {
        return (parts.contains(HostProcess.GATEWAY) || parts.contains(HostProcess.MARKET_DATA)) && redis.isOn();
    }
}
