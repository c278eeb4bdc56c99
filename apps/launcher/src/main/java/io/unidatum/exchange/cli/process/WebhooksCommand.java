package io.unidatum.exchange.cli.process;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.serving.Serving;
import io.unidatum.exchange.cli.settings.BindSettings;
import io.unidatum.exchange.cli.settings.ComponentSettings;
import io.unidatum.exchange.cli.settings.DataCommand;
import io.unidatum.exchange.cli.settings.ProcessCommand;
import io.unidatum.exchange.cli.settings.WebhookSecretSettings;
import io.unidatum.exchange.webhooks.SenderContext;
import io.unidatum.exchange.webhooks.WebhookSender;
import java.nio.file.Files;
import java.util.function.Predicate;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code exchange webhooks}: the one process that connects to customers' servers. */
@Command(name = "webhooks", description = "Sends webhooks to customers' servers. Run it outside the internal network.")
public final class WebhooksCommand extends DataCommand implements ProcessCommand {
    @Mixin
    private BindSettings network;

    @Mixin
    private final ComponentSettings<SenderContext> sender = new ComponentSettings<>(new SenderContext());

    @Mixin
    private WebhookSecretSettings secret;

    @Override
    public void checkSettings(final Predicate<String> isGiven) {
        sender.get().conclude();
    }

    @Override
    public Integer call() {
        final SenderContext ctx = sender.get();
        ctx.bindHost = network.bindHost;
        ctx.secret = secret.secret(data)
                .orElseThrow(() -> new UserError("there is no WEBHOOKS_SECRET, and no file "
                        + data.resolve(secret.secretFile) + ": the gateways and the sender need the same one"));
        if (ctx.gatewayCaFile != null) {
            ctx.gatewayCaFile = data.resolve(ctx.gatewayCaFile);
            if (!Files.isReadable(ctx.gatewayCaFile)) {
                throw new UserError("WEBHOOKS_GATEWAY_CA_FILE: the file " + ctx.gatewayCaFile + " cannot be read");
            }
        }
        return Serving.until("webhooks", data, serving -> WebhookSender.launch(ctx));
    }
}
