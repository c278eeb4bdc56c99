package io.unidatum.exchange.decoin.gate;

import io.unidatum.exchange.decoin.CrashPoints;
import io.unidatum.exchange.decoin.CrashPoints.GateStep;
import io.unidatum.exchange.runtime.settings.Checks;
import io.unidatum.exchange.runtime.settings.Setting;
import io.unidatum.exchange.runtime.settings.SettingField;
import java.net.URI;
import java.nio.file.Path;
import java.util.Objects;
import org.agrona.concurrent.EpochClock;
import org.agrona.concurrent.SystemEpochClock;

/** The configuration of a {@link DecoinGate}. Not thread safe; it must not be modified after launch. */
public final class GateContext {
    public static final int MIN_SECRET_LENGTH = 16;

    /** Tests set this and the status port to 0 to bind any free port. */
    @Setting(name = "DECOIN_GATE_PORT", text = "Port on which the gate accepts transfers from ledger adapters")
    public int port = 11_081;

    @Setting(name = "DECOIN_GATE_STATUS_PORT", text = "Port on which the gate serves /health and /metrics")
    public int statusPort = 11_082;

    @Setting(
            name = "DECOIN_GATE_FILE",
            text = "File in which the gate remembers what it has sent. Keep it on a disk that outlives the process: "
                    + "without it a paused adapter could send a transfer twice")
    public Path file = Path.of("DATA_DIR/decoin-gate/posts");

    /** The DeCoin node to which requests are forwarded. */
    public URI nodeUrl;

    /** The host name or address to listen on. */
    public String host = "127.0.0.1";

    /** The secret shared with the ledger adapters. */
    public String secret = "";

    /** The number of recent transfer ids to retain. */
    int maxIds = 50_000;

    /** The timeout for each request to the node. */
    long timeoutMs = 5_000;

    /** The minimum time before a transfer is posted again, even if the node reports it as unknown. */
    public long quietMs = 5_000;

    EpochClock clock = SystemEpochClock.INSTANCE;

    /** Hooks at which tests simulate a crash. */
    CrashPoints<GateStep> crashPoints = CrashPoints.none();

    void conclude() {
        SettingField.check(this);
        Objects.requireNonNull(nodeUrl, "the DeCoin node's URL");
        final String url = nodeUrl.toString();
        if (url.endsWith("/")) {
            nodeUrl = URI.create(url.substring(0, url.length() - 1));
        }
        Checks.check(
                secret.length() >= MIN_SECRET_LENGTH,
                "DECOIN_GATE_SECRET must be at least " + MIN_SECRET_LENGTH + " characters long");
        Checks.check(maxIds >= 1 && timeoutMs >= 1 && quietMs >= 0, "maxIds, timeoutMs and quietMs must be positive");
    }
}
