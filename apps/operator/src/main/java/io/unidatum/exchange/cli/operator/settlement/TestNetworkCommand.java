package io.unidatum.exchange.cli.operator.settlement;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.settings.DataCommand;
import io.unidatum.exchange.cli.settings.NetworksSettings;
import io.unidatum.exchange.cli.settings.UsesRunningSettings;
import io.unidatum.exchange.custody.trial.NetworkTrial;
import io.unidatum.exchange.runtime.Finding;
import java.net.URI;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code exchange test-network}: checks that a network's nodes behave as the exchange requires. */
@Command(
        name = "test-network",
        description = "Tests whether the nodes of NETWORKS_FILE do what the exchange relies on. Only reads.",
        footer = {"", "Exit code 0: the exchange can use them; 1: it cannot. Lines that say BEWARE are advice."})
public final class TestNetworkCommand extends DataCommand implements UsesRunningSettings {
    @Mixin
    private NetworksSettings networks;

    @Parameters(
            paramLabel = "NETWORK",
            arity = "0..1",
            description = "Its name in NETWORKS_FILE, or the URL of any node; not given: all of NETWORKS_FILE")
    private String name;

    private boolean hasFailed;

    @Override
    public Integer call() {
        if (name != null && name.matches("https?://.+")) {
            NetworkTrial.run(URI.create(name), networks.load(data), this::print);
        } else if (name != null) {
            new NetworkTrial(networks.named(data, name), this::print).run();
        } else if (networks.load(data).isEmpty()) {
            throw new UserError("there are no networks: set NETWORKS_FILE, or give a node's URL");
        } else {
            networks.load(data).forEach(network -> new NetworkTrial(network, this::print).run());
        }
        return hasFailed ? 1 : 0;
    }

    private void print(final Finding finding) {
        hasFailed |= finding.verdict() == Finding.Verdict.FAILED;
        out().println(finding);
        out().flush();
    }
}
