package io.unidatum.exchange.cli.settlement;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.settings.DataSettings;
import io.unidatum.exchange.cli.settings.LooksAtRunning;
import io.unidatum.exchange.cli.settings.NetworksSettings;
import io.unidatum.exchange.custody.NetworkTrial;
import io.unidatum.exchange.runtime.Finding;
import java.net.URI;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code exchange test-network}: whether a network's nodes do what the exchange relies on. */
@Command(
        name = "test-network",
        description = "Tests whether the nodes of NETWORKS_FILE do what the exchange relies on. Only reads.",
        footer = {"", "Exit code 0: the exchange can use them; 1: it cannot. Lines that say BEWARE are advice."})
public final class TestNetworkCommand implements Callable<Integer>, LooksAtRunning {
    @Mixin
    private DataSettings data;

    @Mixin
    private NetworksSettings networks;

    @Parameters(
            paramLabel = "NETWORK",
            arity = "0..1",
            description = "Its name in NETWORKS_FILE, or the URL of any node; not given: all of NETWORKS_FILE")
    private String name;

    @Spec
    private CommandSpec spec;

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
        spec.commandLine().getOut().println(finding);
        spec.commandLine().getOut().flush();
    }
}
