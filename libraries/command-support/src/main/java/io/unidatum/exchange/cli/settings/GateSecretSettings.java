package io.unidatum.exchange.cli.settings;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.runtime.settings.Secret;
import io.unidatum.exchange.runtime.settings.Setting;
import java.nio.file.Path;

/** Settings for the secret with which ledger adapters authenticate to the DeCoin gate. Read-only after parsing. */
public final class GateSecretSettings extends SettingGroup {
    @Setting(
            name = "DECOIN_GATE_SECRET",
            text = "Secret with which ledger adapters authenticate to the gate; at least 16 characters. `run` creates "
                    + "a random one for its own gate")
    public Secret secret;

    @Setting(name = "DECOIN_GATE_SECRET_FILE", text = "File with the secret, read if DECOIN_GATE_SECRET is not set")
    public Path secretFile = Path.of("DATA_DIR/secrets/decoin-gate.secret");

    /**
     * Returns the secret from the setting or its file.
     *
     * @throws UserError if there is none.
     */
    public String secret(final DataSettings data) {
        return data.secret(secret, secretFile, "DECOIN_GATE_SECRET_FILE")
                .orElseThrow(() -> new UserError("DECOIN_GATE_SECRET is not set and there is no file "
                        + data.resolve(secretFile) + ": set DECOIN_GATE_SECRET or DECOIN_GATE_SECRET_FILE"));
    }
}
