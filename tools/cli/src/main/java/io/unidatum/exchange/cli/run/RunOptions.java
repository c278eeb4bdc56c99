package io.unidatum.exchange.cli.run;

import io.unidatum.exchange.accounts.AccountsContext;
import io.unidatum.exchange.cli.devnet.EthereumSettings;
import io.unidatum.exchange.cli.settings.ApiKeySettings;
import io.unidatum.exchange.cli.settings.ArchiveSettings;
import io.unidatum.exchange.cli.settings.BindSettings;
import io.unidatum.exchange.cli.settings.CheckSettings;
import io.unidatum.exchange.cli.settings.ClusterSettings;
import io.unidatum.exchange.cli.settings.ComponentSettings;
import io.unidatum.exchange.cli.settings.DataSettings;
import io.unidatum.exchange.cli.settings.DecoinSettings;
import io.unidatum.exchange.cli.settings.FirstSiteSettings;
import io.unidatum.exchange.cli.settings.GateSecretSettings;
import io.unidatum.exchange.cli.settings.GatewaySettings;
import io.unidatum.exchange.cli.settings.HeapSettings;
import io.unidatum.exchange.cli.settings.InstanceCountSettings;
import io.unidatum.exchange.cli.settings.LedgerSettings;
import io.unidatum.exchange.cli.settings.NetworksSettings;
import io.unidatum.exchange.cli.settings.NodeKeySettings;
import io.unidatum.exchange.cli.settings.OperatorSettings;
import io.unidatum.exchange.cli.settings.PostgresSettings;
import io.unidatum.exchange.cli.settings.PublicTlsSettings;
import io.unidatum.exchange.cli.settings.RedisSettings;
import io.unidatum.exchange.cli.settings.TracingSettings;
import io.unidatum.exchange.cli.settings.VaultSecretSettings;
import io.unidatum.exchange.cli.settings.WebhookSecretSettings;
import io.unidatum.exchange.decoin.gate.GateContext;
import io.unidatum.exchange.devnet.DecoinDevnetContext;
import io.unidatum.exchange.gateway.protocol.binary.BinaryContext;
import io.unidatum.exchange.gateway.protocol.fix.session.FixContext;
import io.unidatum.exchange.marketdata.MarketDataContext;
import io.unidatum.exchange.node.disk.HousekeepingContext;
import io.unidatum.exchange.vault.VaultContext;
import picocli.CommandLine.Mixin;

/** All settings that {@code run} hands on to the processes it starts. Read by picocli. */
final class RunOptions {
    @Mixin
    DataSettings data;

    @Mixin
    RunSettings run;

    @Mixin
    InstanceCountSettings copies;

    @Mixin
    private HeapSettings heaps;

    @Mixin
    BindSettings network;

    @Mixin
    ClusterSettings cluster;

    @Mixin
    private final ComponentSettings<HousekeepingContext> housekeeping =
            new ComponentSettings<>(new HousekeepingContext());

    @Mixin
    FirstSiteSettings firstSite;

    @Mixin
    GatewaySettings gateway;

    @Mixin
    PublicTlsSettings tls;

    @Mixin
    private TracingSettings traces;

    @Mixin
    final ComponentSettings<BinaryContext> binary = new ComponentSettings<>(new BinaryContext());

    @Mixin
    final ComponentSettings<FixContext> fix = new ComponentSettings<>(new FixContext());

    @Mixin
    final ComponentSettings<MarketDataContext> marketData = new ComponentSettings<>(new MarketDataContext());

    @Mixin
    LedgerSettings ledger;

    @Mixin
    ArchiveSettings archive;

    @Mixin
    final ComponentSettings<AccountsContext> accounts = new ComponentSettings<>(new AccountsContext());

    @Mixin
    final ComponentSettings<GateContext> gate = new ComponentSettings<>(new GateContext());

    @Mixin
    GateSecretSettings gateSecret;

    @Mixin
    final ComponentSettings<VaultContext> vault = new ComponentSettings<>(new VaultContext());

    @Mixin
    VaultSecretSettings vaultSecret;

    @Mixin
    WebhookSecretSettings webhookSecret;

    @Mixin
    NetworksSettings networks;

    @Mixin
    private CheckSettings checks;

    @Mixin
    PostgresSettings postgres;

    @Mixin
    RedisSettings redis;

    @Mixin
    DecoinSettings decoin;

    @Mixin
    final ComponentSettings<DecoinDevnetContext> devnet = new ComponentSettings<>(new DecoinDevnetContext());

    @Mixin
    EthereumSettings ethereum;

    @Mixin
    OperatorSettings operator;

    @Mixin
    ApiKeySettings apiKeys;

    @Mixin
    NodeKeySettings nodeKey;
}
