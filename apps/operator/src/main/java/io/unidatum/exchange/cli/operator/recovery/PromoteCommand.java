package io.unidatum.exchange.cli.operator.recovery;

import io.unidatum.exchange.cli.base.LogConfigurator;
import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.operator.admin.action.AdminAction;
import io.unidatum.exchange.cli.operator.admin.action.AdminRequests;
import io.unidatum.exchange.cli.operator.admin.action.OperatorClient;
import io.unidatum.exchange.cli.operator.admin.cluster.InitAction;
import io.unidatum.exchange.cli.operator.backup.LostRecords;
import io.unidatum.exchange.cli.operator.backup.Replica;
import io.unidatum.exchange.cli.operator.recovery.losses.PreviousLedger;
import io.unidatum.exchange.cli.operator.upgrade.DataUpgrade;
import io.unidatum.exchange.cli.settings.ClusterCommand;
import io.unidatum.exchange.cli.settings.ComponentSettings;
import io.unidatum.exchange.cli.settings.DecoinSettings;
import io.unidatum.exchange.cli.settings.FirstSiteSettings;
import io.unidatum.exchange.cli.settings.OperatorSettings;
import io.unidatum.exchange.cli.settings.PostgresSettings;
import io.unidatum.exchange.cli.settings.PromotionSecretSettings;
import io.unidatum.exchange.cli.settings.UsesRunningSettings;
import io.unidatum.exchange.node.membership.TakeOver;
import io.unidatum.exchange.node.standby.CopyCheck;
import io.unidatum.exchange.node.standby.Fencing;
import io.unidatum.exchange.node.standby.FirstSite;
import io.unidatum.exchange.node.standby.Promotion;
import io.unidatum.exchange.node.standby.SiteSurvey;
import io.unidatum.exchange.node.standby.StandbyOptions;
import io.unidatum.exchange.runtime.JsonClient;
import io.unidatum.exchange.sbe.common.Role;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code exchange promote}: fails over to the second site.
 *
 * <p>The checks run first, because fencing the first site cannot be undone. The command then starts the nodes, raises
 * the id counters, promotes PostgreSQL and repairs what is lost. The gateways get their role last, so no order is
 * accepted before the ids are safe and revoked keys are disabled.
 */
@Command(
        name = "promote",
        description = {
            "Promotes this standby site to replace the first site. This cannot be undone.",
            "Checks that it can finish, stops the first site, starts the nodes, promotes PostgreSQL, compares the "
                    + "chains, opens the gateways, and says what may be missing. It can be repeated."
        },
        footer = {
            "",
            "Exit code 0: done; 1: something is left for you to do, and the last lines say what.",
            "'exchange manual second-site' has the whole procedure."
        })
public final class PromoteCommand extends ClusterCommand implements UsesRunningSettings {
    /**
     * The number of ids to skip. It exceeds the number that the first site could have assigned without replicating
     * them.
     */
    private static final long ID_GAP = 1_000_000_000;

    /** Maximum time that the chain comparison delays trading. Payouts wait until it has finished. */
    private static final long COMPARISON_S = 15;

    private static final String APPLICATION = "exchange-promote";

    @Mixin
    private OperatorSettings operator;

    @Mixin
    private PostgresSettings postgres;

    @Mixin
    private DecoinSettings decoin;

    @Mixin
    private final ComponentSettings<StandbyOptions> standby = new ComponentSettings<>(new StandbyOptions());

    @Mixin
    private FirstSiteSettings firstSite;

    @Mixin
    private PromotionSecretSettings secret;

    @Option(
            names = "--gateway-key",
            paramLabel = "HEX",
            description = "Public key of this site's gateways, which gets its role last; required")
    private List<String> gatewayKeys;

    @Option(names = "--ask-witness", paramLabel = "HOST:PORT", description = "Have this witness stop the first site")
    private String witness;

    @Option(
            names = "--first-site-is-off",
            description = "Without a witness: you have made sure that the first site is off, and stays off")
    private boolean isOff;

    @Option(names = "--even-if-behind", description = "Take over although the first site went on without the standbys")
    private boolean acceptsLag;

    @Option(
            names = "--check",
            description = "Only check that a take-over with these options would work; change nothing")
    private boolean onlyChecks;

    @Option(names = "--list-lost", description = "Afterwards: only list the first site's records that were lost")
    private boolean onlyLists;

    @Override
    public Integer call() throws InterruptedException {
        LogConfigurator.level(data.logLevel);
        if (onlyChecks && onlyLists) {
            throw new UserError("--check is for before a take-over and --list-lost for afterwards: give only one");
        }
        // Probe the first site in the background, because each unreachable host takes seconds to time out.
        final CompletableFuture<Optional<DataSource>> first = Optional.ofNullable(standby.get().postgres)
                .map(servers -> postgres.connectionsAt(data, APPLICATION, servers))
                .map(database -> CompletableFuture.supplyAsync(() -> ifReachable(database)))
                .orElse(CompletableFuture.completedFuture(Optional.empty()));
        try {
            if (!onlyLists) {
                return promote(first) ? 0 : 1;
            }
            final TakeOver takeOver = TakeOver.fetchComplete(JsonClient.patient(), cluster.members())
                    .orElseThrow(() -> new UserError("no node of CLUSTER_HOSTS says that it has taken over"));
            return printLostRecords(first.join(), takeOver) ? 0 : 1;
        } catch (final IOException ex) {
            throw new UserError(ex.getMessage());
        } catch (final SQLException ex) {
            throw new UserError("PostgreSQL cannot be used: " + ex.getMessage());
        }
    }

    private boolean promote(final CompletableFuture<Optional<DataSource>> first)
            throws IOException, SQLException, InterruptedException {
        // Validate all arguments before anything is stopped.
        if (gatewayKeys == null) {
            throw new UserError("give the public key of this site's gateways with --gateway-key");
        }
        if (witness != null && !witness.matches("[\\w.-]+:\\d{1,5}")) {
            throw new UserError("--ask-witness must be a host and port");
        }
        final List<byte[]> keys =
                gatewayKeys.stream().map(InitAction::publicKey).toList();
        final byte[] operatorKey = operator.key(data).publicKey();
        final String shared = secret.secret(data);
        PromotionChecks.requireReachable(network.ownHost(), cluster.members());
        final DataSource database = postgres.connections(data, APPLICATION);
        final SiteSurvey site = new SiteSurvey(cluster.members(), this::report);
        final FirstSite other = new FirstSite(site, firstSite.isSet() ? firstSite.members() : List.of(), witness);
        final Fencing fencing = Fencing.prepare(site, other, witness, isOff, shared, this::report);
        // Once nodes run here, the first site is already fenced, so a failed check would only delay recovery.
        if (!site.isBegun()) {
            checkDatabase(database, site, operatorKey, keys);
            if (!acceptsLag) {
                new CopyCheck(site).requireCaughtUp(other);
            }
        }
        if (onlyChecks) {
            report(
                    site.isBegun()
                            ? "A take-over has begun here before. Nothing was changed."
                            : "This site can take over. Nothing was changed.");
            return true;
        }

        final Promotion promotion = new Promotion(site, shared, fencing.execute(), this::report);
        promotion.awaitProofOfNoLoss(other);
        return open(promotion.startNodes(), database, keys, first);
    }

    private void checkDatabase(
            final DataSource database, final SiteSurvey site, final byte[] operatorKey, final List<byte[]> keys)
            throws IOException, SQLException {
        final OptionalLong replicaSequence = new Replica(database).check();
        if (replicaSequence.isPresent()) {
            new CopyCheck(site).requireReplicaBehind(replicaSequence.getAsLong());
        } else if (new CopyCheck(site).isFollowing() && !acceptsLag) {
            throw new UserError("POSTGRES_HOST is not a replica, although the first site runs. Name this site's"
                    + " replica, or accept a database that does not follow with --even-if-behind");
        }
        // The take-over reads these tables later, so check the privileges now.
        new PreviousLedger(database).lastIds();
        final Optional<String> rejection = PromotionChecks.rejection(database, operatorKey, keys);
        if (rejection.isPresent()) {
            final String finding = rejection.get() + ", according to this site's PostgreSQL";
            // The database may be out of date, so the operator can override this check if the first site is down.
            if (!isOff || !acceptsLag) {
                throw new UserError(finding);
            }
            report("The nodes may reject the take-over: " + finding + ".");
        }
    }

    /** Opens the site for trading, and returns whether nothing is left for the operator to do. */
    private boolean open(
            final TakeOver takeOver,
            final DataSource database,
            final List<byte[]> keys,
            final CompletableFuture<Optional<DataSource>> first)
            throws SQLException {
        report("The nodes run, from sequence " + takeOver.sequence() + ". Orders that were acknowledged after "
                + Instant.EPOCH.plusNanos(takeOver.timeNs()) + " may be missing.");
        // The order of these steps prevents reuse of lost ids and trading with DEC that was already paid out.
        try (OperatorClient client = OperatorClient.connect(data, operator, cluster, network)) {
            // The first site may have been lost before its data was upgraded.
            final DataUpgrade upgrade = new DataUpgrade(client, cluster.members(), this::report);
            AdminAction.apply(
                    client,
                    AdoptionRun.raising(new PreviousLedger(database).lastIds().plus(ID_GAP)));
            new Replica(database).promote(takeOver.sequence());
            report("PostgreSQL is promoted.");
            if (upgrade.stage() == DataUpgrade.Stage.OLD) {
                upgrade.complete(database);
            }
            final String ownKey = operator.key(data).publicKeyHex();
            final boolean hasDecoin = decoin.concerns(database);
            final CompletableFuture<Void> revoked = new CompletableFuture<>();
            final CompletableFuture<Boolean> adopted =
                    first.thenApplyAsync(old -> adopt(new RecoveryRun(client, ownKey, database, old, hasDecoin, out())
                            .ofTakeOver(takeOver.sequence(), () -> revoked.complete(null))));
            CompletableFuture.anyOf(revoked, adopted).join();
            if (!revoked.isDone()) {
                report("The gateways stay closed, because revoked keys might work again: promote again.");
                return false;
            }
            adopted.copy()
                    .completeOnTimeout(false, COMPARISON_S, TimeUnit.SECONDS)
                    .join();
            keys.forEach(key -> AdminAction.apply(client, AdminRequests.setPrincipal(key, Role.GATEWAY, true)));
            report("The gateways take orders.");
            final boolean isAdopted = adopted.join();
            printLostRecords(first.join(), takeOver);
            return isAdopted;
        }
    }

    private boolean adopt(final RecoveryRun recovery) {
        try {
            return recovery.run(false);
        } catch (final SQLException | UserError ex) {
            report("The recovery is incomplete, so payouts wait: " + ex.getMessage()
                    + ". Then run 'exchange settlement adopt'.");
            return false;
        }
    }

    private static Optional<DataSource> ifReachable(final DataSource database) {
        try {
            database.getConnection().close();
            return Optional.of(database);
        } catch (final SQLException ex) {
            return Optional.empty();
        }
    }

    /** Prints the records lost in the take-over. Returns false if the first site's database is unreachable. */
    private boolean printLostRecords(final Optional<DataSource> first, final TakeOver takeOver) throws SQLException {
        if (first.isEmpty()) {
            report("STANDBY_POSTGRES does not answer. If it ever does, promote again to repair and list what is lost.");
            return false;
        }
        report("Records in the first site's database after the take-over point:");
        new LostRecords(first.get(), out()).print(takeOver.sequence());
        out().flush();
        return true;
    }
}
