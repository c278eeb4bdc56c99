package io.unidatum.exchange.cli.process;

import io.unidatum.exchange.cli.settings.ClusterSettings;
import io.unidatum.exchange.cli.settings.DataCommand;
import io.unidatum.exchange.cli.settings.InstanceSettings;
import io.unidatum.exchange.cli.settings.NetworkSettings;
import picocli.CommandLine.Mixin;

/** Base class of the commands that run a cluster client with multiple instances. */
abstract class InstanceCommand extends DataCommand {
    @Mixin
    NetworkSettings network;

    @Mixin
    InstanceSettings instance;

    @Mixin
    ClusterSettings cluster;
}
