package io.unidatum.exchange.cli.settings;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.runtime.settings.Secret;
import io.unidatum.exchange.runtime.settings.Setting;
import java.nio.file.Path;

/** Settings for the secret with which ledger adapters authenticate to the vault. Read-only after parsing. */
public final class VaultSecretSettings extends SettingGroup {
    @Setting(
            name = "VAULT_SECRET",
            text = "Secret with which ledger adapters authenticate to the vault; at least 16 characters. `run` creates "
                    + "a random one")
    public Secret secret;

    @Setting(name = "VAULT_SECRET_FILE", text = "File with the secret, read if VAULT_SECRET is not set")
    public Path secretFile = Path.of("DATA_DIR/secrets/vault.secret");

    /**
     * Returns the secret from the setting or its file.
     *
     * @throws UserError if there is none.
     */
    public String secret(final DataSettings data) {
        return data.secret(secret, secretFile, "VAULT_SECRET_FILE")
                .orElseThrow(() -> new UserError("there is no VAULT_SECRET, and no file " + data.resolve(secretFile)
                        + ": the ledger adapters and the vault need the same one"));
    }
}
