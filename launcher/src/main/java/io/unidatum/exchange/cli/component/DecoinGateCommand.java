package io.unidatum.exchange.cli.component;

import io.unidatum.exchange.cli.settings.ComponentSettings;
import io.unidatum.exchange.cli.settings.DataCommand;
import io.unidatum.exchange.cli.settings.DecoinSettings;
import io.unidatum.exchange.cli.settings.GateSecretSettings;
import io.unidatum.exchange.cli.settings.NetworkSettings;
import io.unidatum.exchange.settlement.gate.DecoinGate;
import io.unidatum.exchange.settlement.gate.GateContext;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code exchange decoin-gate}: the gate before the DeCoin node. */
@Command(
        name = "decoin-gate",
        description = "Runs the gate between several ledger adapters and the DeCoin node. It passes transfers "
                + "of the active adapter only, and each once.")
public final class DecoinGateCommand extends DataCommand {
    @Mixin
    private NetworkSettings network;

    @Mixin
    private DecoinSettings decoin;

    @Mixin
    private final ComponentSettings<GateContext> gate = new ComponentSettings<>(new GateContext());

    @Mixin
    private GateSecretSettings secret;

    @Override
    public Integer call() {
        final GateContext ctx = gate.get();
        ctx.nodeUrl = decoin.nodeUrl;
        ctx.host = network.bindHost;
        ctx.file = data.resolve(ctx.file);
        ctx.secret = secret.secret(data);

        return Serving.until("decoin-gate", data, serving -> DecoinGate.launch(ctx));
    }
}
