package io.unidatum.exchange.cli.settings;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.runtime.OperatorChecks;
import io.unidatum.exchange.runtime.settings.Setting;
import java.net.URI;
import java.nio.file.Path;

/** Where the operator's own checks are. Not to be changed afterwards. */
public final class CheckSettings extends SettingGroup {
    @Setting(
            name = "CHECK_URL",
            text = "Address of your program that decides on customers, deposits and withdrawals. "
                    + "Not set: all are accepted")
    private URI url;

    @Setting(name = "CHECK_SECRET_FILE", text = "File with the secret that signs requests to CHECK_URL")
    private Path secretFile = Path.of("DATA_DIR/secrets/check.secret");

    /**
     * The way to the operator's program.
     *
     * @return checks that accept everything if there is no program.
     * @throws UserError if there is a program but no secret.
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
