package io.unidatum.exchange.cli.process;

import io.unidatum.exchange.cli.settings.BindSettings;
import io.unidatum.exchange.cli.settings.ClusterSettings;
import io.unidatum.exchange.cli.settings.DataCommand;
import io.unidatum.exchange.cli.settings.InstanceSettings;
import picocli.CommandLine.Mixin;

/** Base class of the commands that run one of several instances of a cluster client, such as a gateway. */
abstract class InstanceCommand extends DataCommand {
    @Mixin
    BindSettings network;

    @Mixin
    InstanceSettings instance;

    @Mixin
    ClusterSettings cluster;
}
