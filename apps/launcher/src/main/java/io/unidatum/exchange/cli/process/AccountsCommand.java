package io.unidatum.exchange.cli.process;

import io.unidatum.exchange.accounts.AccountsContext;
import io.unidatum.exchange.accounts.AccountsService;
import io.unidatum.exchange.cli.serving.Serving;
import io.unidatum.exchange.cli.settings.CheckSettings;
import io.unidatum.exchange.cli.settings.ComponentSettings;
import io.unidatum.exchange.cli.settings.KeyFile;
import io.unidatum.exchange.cli.settings.PostgresSettings;
import io.unidatum.exchange.cli.settings.ProcessCommand;
import io.unidatum.exchange.web.Brand;
import java.util.function.Predicate;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code exchange accounts}: runs the sign-up and login service. */
@Command(name = "accounts", description = "Lets users open accounts, log in and create API keys on the trading page.")
public final class AccountsCommand extends InstanceCommand implements ProcessCommand {
    @Mixin
    private PostgresSettings postgres;

    @Mixin
    private final ComponentSettings<AccountsContext> accounts = new ComponentSettings<>(new AccountsContext());

    @Mixin
    private final ComponentSettings<Brand> brand = new ComponentSettings<>(new Brand());

    @Mixin
    private CheckSettings checks;

    @Override
    public void checkSettings(final Predicate<String> isGiven) {
        accounts.get().checkMailServer();
    }

    @Override
    public Integer call() {
        return Serving.until(instance.name("accounts"), data, serving -> {
            serving.requireUpgradeWindow(cluster.members());
            return AccountsService.launch(context());
        });
    }

    private AccountsContext context() {
        final AccountsContext ctx = accounts.get();
        ctx.key = KeyFile.load(data.resolve(accounts.get().keyFile), "ACCOUNTS_KEY_FILE");
        network.fill(ctx, cluster, data, instance.name("accounts"));
        ctx.database = postgres.primaryConnections(data, "exchange-accounts");
        ctx.brandName = brand.get().name.text();
        ctx.checks = checks.checks(data);
        return ctx;
    }
}
