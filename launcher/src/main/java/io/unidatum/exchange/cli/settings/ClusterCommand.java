package io.unidatum.exchange.cli.settings;

import picocli.CommandLine.Mixin;

/** A command that talks to the cluster, or is a part of it. */
public abstract class ClusterCommand extends DataCommand {
    @Mixin
    protected NetworkSettings network;

    @Mixin
    protected ClusterSettings cluster;
}
