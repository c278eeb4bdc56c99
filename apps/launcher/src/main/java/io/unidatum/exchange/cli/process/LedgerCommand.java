package io.unidatum.exchange.cli.process;

import io.unidatum.exchange.audit.proof.Proofs;
import io.unidatum.exchange.audit.reconciliation.Reconciliation;
import io.unidatum.exchange.backend.BackEnd;
import io.unidatum.exchange.cli.memory.HeapModel;
import io.unidatum.exchange.cli.memory.HeapModels;
import io.unidatum.exchange.cli.serving.Serving;
import io.unidatum.exchange.cli.settings.ApiKeySettings;
import io.unidatum.exchange.cli.settings.ArchiveSettings;
import io.unidatum.exchange.cli.settings.CheckSettings;
import io.unidatum.exchange.cli.settings.DecoinSettings;
import io.unidatum.exchange.cli.settings.GateSecretSettings;
import io.unidatum.exchange.cli.settings.KeyFile;
import io.unidatum.exchange.cli.settings.LeaseSettings;
import io.unidatum.exchange.cli.settings.LedgerSettings;
import io.unidatum.exchange.cli.settings.NetworksSettings;
import io.unidatum.exchange.cli.settings.PostgresSettings;
import io.unidatum.exchange.cli.settings.ProcessCommand;
import io.unidatum.exchange.cli.settings.SecretFile;
import io.unidatum.exchange.cli.settings.TracingSettings;
import io.unidatum.exchange.cli.settings.VaultSecretSettings;
import io.unidatum.exchange.custody.Custody;
import io.unidatum.exchange.custody.session.CustodyContext;
import io.unidatum.exchange.decoin.CustodyMode;
import io.unidatum.exchange.decoin.MissingNodeWatch;
import io.unidatum.exchange.decoin.Settlement;
import io.unidatum.exchange.decoin.SettlementContext;
import io.unidatum.exchange.decoin.funds.Funds;
import io.unidatum.exchange.decoin.funds.FundsContext;
import io.unidatum.exchange.decoin.recovery.Adoption;
import io.unidatum.exchange.ledger.LedgerAdapter;
import io.unidatum.exchange.ledger.LedgerContext;
import io.unidatum.exchange.ledger.PostgresMonitor;
import io.unidatum.exchange.ledger.archive.HistoryMaintenance;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code exchange ledger}: the ledger adapter with DeCoin settlement. */
@Command(
        name = "ledger",
        description =
                "Runs a ledger adapter, which writes events to PostgreSQL and settles trades on the DeCoin chain.")
public final class LedgerCommand extends InstanceCommand implements ProcessCommand {
    @Mixin
    private PostgresSettings postgres;

    @Mixin
    private DecoinSettings decoin;

    @Mixin
    private LedgerSettings ledger;

    @Mixin
    private ArchiveSettings archive;

    @Mixin
    private GateSecretSettings gateSecret;

    @Mixin
    private NetworksSettings networks;

    @Mixin
    private VaultSecretSettings vaultSecret;

    @Mixin
    private ApiKeySettings apiKeys;

    @Mixin
    private CheckSettings checks;

    @Mixin
    private TracingSettings traces;

    @Mixin
    private LeaseSettings site;

    @Override
    public void checkSettings(final Predicate<String> isGiven) {
        site.check();
        archive.check();
        networks.load(data);
    }

    @Override
    public Integer call() {
        final String name = instance.name("ledger");
        return Serving.until(name, data, () -> site.lease(cluster, data, name), serving -> {
            serving.requireUpgradeWindow(cluster.members());
            serving.checkHeap(heapModel(), cluster.members());
            return LedgerAdapter.launch(context());
        });
    }

    private HeapModel heapModel() {
        return HeapModels.ledger(
                !ledger.proof.interval.isZero(),
                decoin.isOn() && ledger.settlement.custodyMode == CustodyMode.SEGREGATED);
    }

    private LedgerContext context() {
        final LedgerContext ctx = ledger.adapter;
        network.fill(ctx, cluster, data, instance.name("ledger"));
        ctx.adapterKey = KeyFile.load(data.resolve(ctx.adapterKeyFile), "ADAPTER_KEY_FILE");
        ledger.custody.sealWith(ctx.adapterKey);
        ctx.trace = traces.settings();
        ctx.postgres = postgres.resolved(data);
        final CustodyContext custody = custody();
        Settlement settlement = null;
        if (decoin.isOn()) {
            ledger.funds.guard = custody::guard;
            final Funds funds = funds();
            settlement = settlement(funds);
            ctx.companions.add(settlement);
            ctx.companions.add(funds);
            custody.routes.add(funds);
        } else if (!decoin.isSet()) {
            custody.reservedAssets.add("DEC");
            ctx.companions.add(new MissingNodeWatch());
        }
        final Custody wallets = new Custody(custody);
        ctx.companions.add(wallets);
        ledger.backEnd(data, apiKeys).map(BackEnd::new).ifPresent(ctx.companions::add);
        ctx.companions.add(reconciliation(wallets, settlement));
        ledger.proof.custody = custody;
        ledger.proof.adapterKey = ctx.adapterKey;
        ledger.proof.decoinSeedFile = decoin.isOn() ? data.resolve(ledger.custodySeedFile) : null;
        ctx.companions.add(new PostgresMonitor());
        ctx.companions.add(new Proofs(ledger.proof));
        ctx.companions.add(new HistoryMaintenance(archive.resolved(data), ctx::connectionsWithoutTimeout));
        return ctx;
    }

    /** Creates the reconciliation task. {@code settlement} is null if DeCoin is disabled. */
    private Reconciliation reconciliation(final Custody custody, final Settlement settlement) {
        final Supplier<Set<String>> recovered = () -> {
            final Set<String> names = new HashSet<>(custody.recoveredNetworks());
            if (settlement != null && settlement.isRunning()) {
                names.add(settlement.name());
            }
            return names;
        };
        return new Reconciliation(
                ledger.reconciliation.interval,
                decoin.isOn() ? decoin.nodeUrl() : null,
                ledger.custody.networks,
                recovered,
                ledger.settlement.developmentFunding);
    }

    private CustodyContext custody() {
        final CustodyContext ctx = ledger.custody;
        ctx.checks = checks.checks(data);
        ctx.networks = networks.load(data);
        ctx.custodianSecret = SecretFile.read(data.resolve(ctx.custodianSecretFile), "CUSTODIAN_SECRET_FILE")
                .orElse("");
        ctx.vaultSecret = ctx.vaultUrl == null ? "" : vaultSecret.secret(data);
        return ctx;
    }

    private Funds funds() {
        final FundsContext ctx = ledger.funds;
        ctx.seedFile = data.resolve(ledger.custodySeedFile);
        return new Funds(ctx);
    }

    private Settlement settlement(final Funds funds) {
        final SettlementContext ctx = ledger.settlement;
        ctx.seedFile = data.resolve(ledger.custodySeedFile);
        ctx.oldSeedFile = data.resolve(ledger.custodyOldSeedFile);
        ctx.nodeUrl = decoin.nodeUrl();
        ctx.gateSecret = ctx.gateUrl == null ? "" : gateSecret.secret(data);
        ctx.funds = funds;
        ctx.recovery = new Adoption();
        return new Settlement(ctx);
    }
}
