package io.unidatum.exchange.cli.settings;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.runtime.settings.Setting;
import java.nio.file.Path;

/**
 * The setting for the secret that authorises a site promotion at the standbys and the witness. Read-only after parsing.
 */
public final class PromotionSecretSettings extends SettingGroup {
    private static final int MIN_LENGTH = 16;

    @Setting(
            name = "PROMOTION_SECRET_FILE",
            text = "File with the secret that `exchange promote` sends to standbys and witness; at least 16 characters")
    private Path file = Path.of("DATA_DIR/secrets/promotion.secret");

    public String secret(final DataSettings data) {
        return SecretFile.read(data.resolve(file), "PROMOTION_SECRET_FILE")
                .filter(secret -> secret.length() >= MIN_LENGTH)
                .orElseThrow(() -> new UserError("there is no secret of " + MIN_LENGTH + " characters in "
                        + data.resolve(file) + ": the standbys, the witness and 'exchange promote' need the same one"));
    }
}
