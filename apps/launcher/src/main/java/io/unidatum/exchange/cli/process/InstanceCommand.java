package io.unidatum.exchange.cli.process;

import io.unidatum.exchange.cli.settings.ClusterSettings;
import io.unidatum.exchange.cli.settings.DataCommand;
import io.unidatum.exchange.cli.settings.InstanceSettings;
import io.unidatum.exchange.cli.settings.NetworkSettings;
import picocli.CommandLine.Mixin;

/** Base class of the commands that run one of several instances of a cluster client, such as a gateway. */
abstract class InstanceCommand extends DataCommand {
    @Mixin
    NetworkSettings network;

    @Mixin
    InstanceSettings instance;

    @Mixin
    ClusterSettings cluster;
}
