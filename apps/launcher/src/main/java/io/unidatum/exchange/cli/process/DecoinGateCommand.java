package io.unidatum.exchange.cli.process;

import io.unidatum.exchange.cli.serving.Serving;
import io.unidatum.exchange.cli.settings.BindSettings;
import io.unidatum.exchange.cli.settings.ComponentSettings;
import io.unidatum.exchange.cli.settings.DataCommand;
import io.unidatum.exchange.cli.settings.DecoinSettings;
import io.unidatum.exchange.cli.settings.GateSecretSettings;
import io.unidatum.exchange.cli.settings.ProcessCommand;
import io.unidatum.exchange.decoin.gate.DecoinGate;
import io.unidatum.exchange.decoin.gate.GateContext;
import io.unidatum.exchange.runtime.settings.Checks;
import java.util.Map;
import java.util.function.Predicate;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code exchange decoin-gate}: runs the gate between the ledger adapters and the DeCoin node. */
@Command(
        name = "decoin-gate",
        description = "Runs the gate between several ledger adapters and the DeCoin node. It passes transfers "
                + "of the active adapter only, and each once.")
public final class DecoinGateCommand extends DataCommand implements ProcessCommand {
    @Mixin
    private BindSettings network;

    @Mixin
    private DecoinSettings decoin;

    @Mixin
    private final ComponentSettings<GateContext> gate = new ComponentSettings<>(new GateContext());

    @Mixin
    private GateSecretSettings secret;

    @Override
    public void checkSettings(final Predicate<String> isGiven) {
        Checks.length("DECOIN_GATE_SECRET", secret.secret, GateContext.MIN_SECRET_LENGTH);
        Checks.distinctPorts(
                Map.of("DECOIN_GATE_PORT", gate.get().port, "DECOIN_GATE_STATUS_PORT", gate.get().statusPort));
    }

    @Override
    public Integer call() {
        final GateContext ctx = gate.get();
        ctx.nodeUrl = decoin.nodeUrl();
        ctx.host = network.bindHost;
        ctx.file = data.resolve(ctx.file);
        ctx.secret = secret.secret(data);

        return Serving.until("decoin-gate", data, serving -> DecoinGate.launch(ctx));
    }
}
