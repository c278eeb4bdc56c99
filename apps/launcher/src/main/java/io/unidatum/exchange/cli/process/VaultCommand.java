package io.unidatum.exchange.cli.process;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.serving.Serving;
import io.unidatum.exchange.cli.settings.ClusterCommand;
import io.unidatum.exchange.cli.settings.ComponentSettings;
import io.unidatum.exchange.cli.settings.FirstSiteSettings;
import io.unidatum.exchange.cli.settings.LeaseSettings;
import io.unidatum.exchange.cli.settings.NetworksSettings;
import io.unidatum.exchange.cli.settings.ProcessCommand;
import io.unidatum.exchange.cli.settings.VaultSecretSettings;
import io.unidatum.exchange.network.keys.MasterSeed;
import io.unidatum.exchange.network.keys.NetworkKeys;
import io.unidatum.exchange.network.proof.StatementKey;
import io.unidatum.exchange.node.membership.TakeOver;
import io.unidatum.exchange.runtime.JsonClient;
import io.unidatum.exchange.runtime.settings.Checks;
import io.unidatum.exchange.vault.StandbyVault;
import io.unidatum.exchange.vault.VaultContext;
import io.unidatum.exchange.vault.VaultServer;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Predicate;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code exchange vault}: runs the vault, which holds the wallet keys for the blockchain networks. */
@Command(
        name = "vault",
        description = "Holds the keys of the wallets on the networks of NETWORKS_FILE, and signs the payments of "
                + "withdrawals that are open in the journal, and the proof of reserves.")
public final class VaultCommand extends ClusterCommand implements ProcessCommand {
    @Mixin
    private final ComponentSettings<VaultContext> vault = new ComponentSettings<>(new VaultContext());

    @Mixin
    private NetworksSettings networks;

    @Mixin
    private VaultSecretSettings secret;

    @Mixin
    private LeaseSettings site;

    @Mixin
    private FirstSiteSettings firstSite;

    @Option(
            names = "--public-keys",
            description = "Print the keys for NETWORKS_FILE and the proof of reserves, and exit. Makes "
                    + "VAULT_SEED_FILE if there is none.")
    private boolean publicKeys;

    @Override
    public void checkSettings(final Predicate<String> isGiven) {
        if (!publicKeys) {
            site.check();
            Checks.length("VAULT_SECRET", secret.secret, VaultContext.MIN_SECRET_LENGTH);
            networks.load(data);
        }
    }

    @Override
    public Integer call() {
        final VaultContext ctx = vault.get();
        ctx.seed = seed(data.resolve(ctx.seedFile));
        if (publicKeys) {
            print("Ethereum and networks like it", NetworkKeys.ofEthereum(ctx.seed));
            print("Bitcoin", NetworkKeys.ofBitcoin(ctx.seed));
            out().println("Proof of reserves:\n  " + new StatementKey(ctx.seed).publicKey());
            return 0;
        }
        ctx.networks = networks.load(data);
        ctx.file = data.resolve(ctx.file);
        network.fill(ctx, cluster, data, "vault");
        ctx.secret = secret.secret(data);
        if (firstSite.isSet() && ctx.listedAs().isPresent()) {
            throw new UserError(
                    "VAULT_STANDBY names this vault, but STANDBY_OF makes it the second site's: remove one");
        }
        return Serving.until("vault", data, () -> site.lease(cluster, data, "vault"), serving -> launch(serving, ctx));
    }

    private AutoCloseable launch(final Serving serving, final VaultContext ctx) throws IOException {
        final StandbyVault standby;
        if (ctx.standsBy()) {
            standby = StandbyVault.atSameSite(ctx);
        } else if (firstSite.isSet() && !Files.exists(ctx.file)) {
            final JsonClient client = new JsonClient(Duration.ofSeconds(1));
            standby = StandbyVault.atSecondSite(
                    ctx, () -> TakeOver.fetchComplete(client, ctx.members).map(TakeOver::firstSiteEnd));
        } else if (ctx.hasOnlyACopy()) {
            throw new UserError(
                    "there is no VAULT_FILE, but a standby's copy beside it. Name this vault in VAULT_STANDBY,"
                            + " or move the copy away: see 'exchange manual networks#losing-the-vault'");
        } else {
            return VaultServer.launch(ctx);
        }
        return new StandbyHandover(serving, standby, standby.released(), promoted -> VaultServer.launch(ctx));
    }

    private void print(final String networks, final NetworkKeys keys) {
        final PrintWriter out = out();
        out.println(networks + ":");
        out.println("  \"deposit_key\": \"" + keys.deposits().publicKey() + "\",");
        out.println("  \"payout_key\": \"" + keys.payouts().publicKey() + "\",");
    }

    private MasterSeed seed(final Path file) {
        try {
            return publicKeys ? MasterSeed.loadOrCreate(file) : MasterSeed.load(file);
        } catch (final IOException ex) {
            throw new UserError("VAULT_SEED_FILE=" + file + ": " + ex.getMessage());
        }
    }
}
