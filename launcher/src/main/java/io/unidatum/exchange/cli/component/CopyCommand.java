package io.unidatum.exchange.cli.component;

import io.unidatum.exchange.cli.settings.ClusterSettings;
import io.unidatum.exchange.cli.settings.DataCommand;
import io.unidatum.exchange.cli.settings.InstanceSettings;
import io.unidatum.exchange.cli.settings.NetworkSettings;
import picocli.CommandLine.Mixin;

/** Runs a client of the cluster of which there may be several copies. */
abstract class CopyCommand extends DataCommand {
    @Mixin
    NetworkSettings network;

    @Mixin
    InstanceSettings instance;

    @Mixin
    ClusterSettings cluster;
}
