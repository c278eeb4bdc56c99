package io.unidatum.exchange.settlement.gate;

import io.unidatum.exchange.runtime.settings.Checks;
import io.unidatum.exchange.runtime.settings.Setting;
import io.unidatum.exchange.runtime.settings.SettingField;
import io.unidatum.exchange.settlement.CrashPoints;
import io.unidatum.exchange.settlement.CrashPoints.GateStep;
import java.net.URI;
import java.nio.file.Path;
import java.util.Objects;
import org.agrona.concurrent.EpochClock;
import org.agrona.concurrent.SystemEpochClock;

/** What a {@link DecoinGate} needs to know. Not thread safe; not to be changed after the launch. */
public final class GateContext {
    public static final int MIN_SECRET_LENGTH = 16;

    /** For tests 0, for any free port, as the next. */
    @Setting(name = "DECOIN_GATE_PORT", text = "Port on which the gate accepts transfers from ledger adapters")
    public int port = 11_081;

    @Setting(name = "DECOIN_GATE_STATUS_PORT", text = "Port on which the gate serves /health and /metrics")
    public int statusPort = 11_082;

    @Setting(
            name = "DECOIN_GATE_FILE",
            text = "File in which the gate remembers what it has sent. Keep it on a disk that outlives the process: "
                    + "without it a paused adapter could send a transfer twice")
    public Path file = Path.of("DATA_DIR/decoin-gate/posts");

    /** The DeCoin node that posts go on to. */
    public URI nodeUrl;

    /** The host name or address to listen on. */
    public String host = "127.0.0.1";

    /** The secret that adapters know. */
    public String secret = "";

    /** How many of the newest ids are remembered. */
    int maxIds = 50_000;

    /** How long the node may take for one answer. */
    long timeoutMs = 5_000;

    /**
     * For how long after a post without an answer the same transfer is not posted again, even though the node does not
     * know it.
     */
    public long quietMs = 5_000;

    EpochClock clock = SystemEpochClock.INSTANCE;

    /** Where tests make the gate die. */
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
