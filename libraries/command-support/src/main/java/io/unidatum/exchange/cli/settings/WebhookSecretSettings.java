package io.unidatum.exchange.cli.settings;

import io.unidatum.exchange.runtime.settings.Secret;
import io.unidatum.exchange.runtime.settings.Setting;
import java.nio.file.Path;
import java.util.Optional;

/** Settings for the secret with which webhook senders authenticate to the gateways. Read-only after parsing. */
public final class WebhookSecretSettings extends SettingGroup {
    @Setting(
            name = "WEBHOOKS_SECRET",
            text = "Secret with which webhook senders authenticate to the gateways; at least 32 characters. Without "
                    + "one, webhooks are off. `run` creates a random one")
    public Secret secret;

    @Setting(name = "WEBHOOKS_SECRET_FILE", text = "File with the secret, read if WEBHOOKS_SECRET is not set")
    public Path secretFile = Path.of("DATA_DIR/secrets/webhooks.secret");

    /** Returns the secret from the setting or its file, or empty if there is none. */
    public Optional<String> secret(final DataSettings data) {
        return data.secret(secret, secretFile, "WEBHOOKS_SECRET_FILE");
    }
}
