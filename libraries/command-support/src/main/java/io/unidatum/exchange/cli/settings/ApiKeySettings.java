package io.unidatum.exchange.cli.settings;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.gateway.GatewayContext;
import io.unidatum.exchange.runtime.settings.Secret;
import io.unidatum.exchange.runtime.settings.Setting;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** Settings for the master secret from which the secrets of all API keys are derived. Read-only after parsing. */
public final class ApiKeySettings extends SettingGroup {
    public static final int MIN_LENGTH = 16;

    @Setting(
            name = "API_MASTER_SECRET",
            text = "Secret from which the secrets of all API keys are derived; at least 16 characters. `run` creates "
                    + "a random one if there is none")
    public Secret masterSecret;

    @Setting(name = "API_MASTER_SECRET_FILE", text = "File with the secret, read if API_MASTER_SECRET is not set")
    public Path masterSecretFile = Path.of("DATA_DIR/secrets/api-master.secret");

    @Setting(
            name = "API_MASTER_SECRET_OLD_FILE",
            text = "File with the previous master secret, needed only while you rotate the secret: API keys made with "
                    + "either secret work")
    private Path oldMasterSecretFile = Path.of("DATA_DIR/secrets/api-master-old.secret");

    /**
     * The secret that the secrets of all API keys are derived from.
     *
     * @throws UserError if there is none, or it is too short.
     */
    public byte[] masterSecret(final DataSettings data) {
        final String text = data.secret(masterSecret, masterSecretFile, "API_MASTER_SECRET_FILE")
                .orElseThrow(() -> new UserError("API_MASTER_SECRET is not set and there is no file "
                        + data.resolve(masterSecretFile) + ": set API_MASTER_SECRET or API_MASTER_SECRET_FILE"));
        return bytes(text, "API_MASTER_SECRET");
    }

    /**
     * Sets the current and previous master secrets in a gateway's context.
     *
     * @throws UserError if there is no master secret, or one is too short.
     */
    public void fill(final GatewayContext ctx, final DataSettings data) {
        final String old = "API_MASTER_SECRET_OLD_FILE";
        ctx.apiMasterSecret = masterSecret(data);
        ctx.oldApiMasterSecret = SecretFile.read(data.resolve(oldMasterSecretFile), old)
                .map(text -> bytes(text, old))
                .orElse(new byte[0]);
    }

    private static byte[] bytes(final String text, final String setting) {
        if (text.length() < MIN_LENGTH) {
            throw new UserError(setting + " must be at least " + MIN_LENGTH + " characters long");
        }
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
