package io.unidatum.exchange.cli.component;

import io.unidatum.exchange.cli.settings.DataCommand;
import io.unidatum.exchange.cli.settings.NetworkSettings;
import io.unidatum.exchange.cli.settings.PromotionSecretSettings;
import io.unidatum.exchange.cli.settings.SettingGroup;
import io.unidatum.exchange.runtime.Metrics;
import io.unidatum.exchange.runtime.StatusServer;
import io.unidatum.exchange.runtime.settings.Setting;
import io.unidatum.exchange.runtime.site.LeaseGrantor;
import java.nio.file.Path;
import java.util.Map;
import org.agrona.CloseHelper;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code exchange witness}: the third place, which decides between two sites that cannot reach each other. */
@Command(
        name = "witness",
        description = "Renews the leases by which a first site runs, until 'exchange promote' on the second site "
                + "revokes them. Run it at a third place.")
public final class WitnessCommand extends DataCommand {
    private static final String NAME = "witness";

    @Mixin
    private NetworkSettings network;

    @Mixin
    private Settings witness;

    @Mixin
    private PromotionSecretSettings secret;

    /** The witness' own settings. */
    public static final class Settings extends SettingGroup {
        @Setting(
                name = "WITNESS_PORT",
                text = "Port on which the witness grants leases, and serves /health and /metrics")
        private int port = 9_101;

        @Setting(name = "WITNESS_FILE", text = "File in which the witness remembers that it has revoked the leases")
        private Path file = Path.of("DATA_DIR/witness");
    }

    @Override
    public Integer call() {
        final String shared = secret.secret(data);
        return Serving.until(NAME, data, serving -> {
            final LeaseGrantor leases = new LeaseGrantor(data.resolve(witness.file));
            final Metrics metrics = new Metrics(NAME);
            final StatusServer server = StatusServer.launch(
                    network.bindHost,
                    witness.port,
                    NAME,
                    () -> Map.of("status", "UP", "leases", leases.state(), "lastGrantMs", leases.lastGrantMs()),
                    metrics);
            leases.serveAt(server, shared);
            return () -> CloseHelper.closeAll(server, metrics);
        });
    }
}
