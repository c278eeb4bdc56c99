package io.unidatum.exchange.cli.settings;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.runtime.OperatorChecks;
import io.unidatum.exchange.runtime.settings.Setting;
import java.net.URI;
import java.nio.file.Path;

/** Settings for the operator's external screening service. Read-only after parsing. */
public final class CheckSettings extends SettingGroup {
    @Setting(
            name = "CHECK_URL",
            text = "Address of your program that decides on customers, deposits and withdrawals. "
                    + "Not set: all are accepted")
    private URI url;

    @Setting(name = "CHECK_SECRET_FILE", text = "File with the secret that signs requests to CHECK_URL")
    private Path secretFile = Path.of("DATA_DIR/secrets/check.secret");

    /**
     * Creates the client of the screening service.
     *
     * @return the client, which accepts everything if no service is configured.
     * @throws UserError if a service is configured without a secret.
     */
    public OperatorChecks checks(final DataSettings data) {
        if (url == null) {
            return OperatorChecks.none();
        }
        final Path file = data.resolve(secretFile);
        return new OperatorChecks(
                url,
                SecretFile.read(file, "CHECK_SECRET_FILE")
                        .orElseThrow(() -> new UserError("CHECK_URL is set, but there is no file " + file
                                + ": put a secret there that your program knows, too, or set CHECK_SECRET_FILE")));
    }
}
