package io.unidatum.exchange.backend;

import io.unidatum.exchange.runtime.settings.Setting;
import java.nio.file.Path;
import java.time.Duration;

/** The settings of {@link BackEnd}. */
public final class BackEndContext {
    @Setting(
            name = "BACK_END_SECRET_FILE",
            text = "File with the secret of your own back end, of at least 16 characters. With it the adapter serves "
                    + "/back-end/ on its status port, and needs API_MASTER_SECRET; see 'exchange manual back-end'")
    public Path secretFile = Path.of("DATA_DIR/secrets/back-end.secret");

    /** The content of {@link #secretFile}. */
    public String secret;

    public KeySecrets keySecrets;

    /** The time to wait for a command's outcome, and again for the ledger. */
    public Duration timeout = Duration.ofSeconds(10);

    /** Derives the secret of an API key as the gateways do. */
    @FunctionalInterface
    public interface KeySecrets {
        byte[] secretOf(long apiKeyId, int generation);
    }
}
