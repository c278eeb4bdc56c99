package io.unidatum.exchange.cli.process;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.serving.Serving;
import io.unidatum.exchange.cli.settings.BindSettings;
import io.unidatum.exchange.cli.settings.DataCommand;
import io.unidatum.exchange.cli.settings.ProcessCommand;
import io.unidatum.exchange.cli.settings.PromotionSecretSettings;
import io.unidatum.exchange.cli.settings.SettingGroup;
import io.unidatum.exchange.runtime.JsonClient;
import io.unidatum.exchange.runtime.settings.Setting;
import io.unidatum.exchange.runtime.site.GrantorClient;
import io.unidatum.exchange.runtime.site.Witness;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code exchange witness}: runs the arbiter that decides between two partitioned sites, at a third location. */
@Command(
        name = "witness",
        description = "Renews the leases by which a first site runs, until 'exchange promote' on the second site "
                + "revokes them. Run it at a third location.")
public final class WitnessCommand extends DataCommand implements ProcessCommand {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    @Mixin
    private BindSettings network;

    @Mixin
    private Settings witness;

    @Mixin
    private PromotionSecretSettings secret;

    @Option(
            names = "--enrol",
            description = "Let the witness that runs on this host grant leases without the standbys' confirmation, and "
                    + "exit. Only if no site that was revoked can still reach it")
    private boolean enrols;

    /** Settings that only the witness uses. */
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
        if (enrols) {
            enrol(shared);
            return 0;
        }
        return Serving.until(
                Witness.NAME,
                data,
                serving -> new Witness(
                        network.bindHost, witness.port, data.resolve(witness.file), shared, System::nanoTime));
    }

    private void enrol(final String shared) {
        try {
            new GrantorClient(new JsonClient(TIMEOUT), shared).enrol(network.ownHost() + ":" + witness.port);
        } catch (final IOException ex) {
            throw new UserError("the witness was not enrolled: " + ex.getMessage());
        }
        out().println("The witness is enrolled.");
    }
}
