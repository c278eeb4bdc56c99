package io.unidatum.exchange.cli.operator.settlement;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.settings.ComponentSettings;
import io.unidatum.exchange.cli.settings.DataCommand;
import io.unidatum.exchange.cli.settings.PostgresSettings;
import io.unidatum.exchange.cli.settings.UsesRunningSettings;
import io.unidatum.exchange.cli.settings.VaultSecretSettings;
import io.unidatum.exchange.custody.session.CustodyContext;
import io.unidatum.exchange.custody.vault.VaultPromotion;
import io.unidatum.exchange.runtime.settings.UrlList;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code exchange promote-vault}: moves withdrawals to the standby vault at the same site. */
@Command(
        name = "promote-vault",
        description = {
            "Promotes the standby among the vaults of VAULT_URL. The old vault then never signs with its file again.",
            "Refuses a standby that the vault has run without. It can be repeated."
        },
        footer = {
            "",
            "Exit code 0 once the promoted vault signs, else 1.",
            "'exchange manual networks#losing-the-vault' has the whole procedure."
        })
public final class PromoteVaultCommand extends DataCommand implements UsesRunningSettings {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    @Mixin
    private final ComponentSettings<CustodyContext> custody = new ComponentSettings<>(new CustodyContext());

    @Mixin
    private VaultSecretSettings secret;

    @Mixin
    private PostgresSettings postgres;

    @Override
    public Integer call() throws InterruptedException {
        final UrlList vaults = custody.get().vaultUrl;
        if (vaults == null) {
            throw new UserError("set VAULT_URL to the addresses of the vault and its standby");
        }
        try {
            new VaultPromotion(
                            vaults,
                            secret.secret(data),
                            postgres.connections(data, "exchange-promote-vault"),
                            this::report)
                    .run(TIMEOUT);
            return 0;
        } catch (final IOException ex) {
            throw new UserError(ex.getMessage());
        } catch (final SQLException ex) {
            throw new UserError(
                    "PostgreSQL cannot be used, and only it knows whether the standby is current: " + ex.getMessage());
        }
    }
}
