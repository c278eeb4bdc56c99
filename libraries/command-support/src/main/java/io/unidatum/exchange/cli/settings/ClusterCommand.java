package io.unidatum.exchange.cli.settings;

import picocli.CommandLine.Mixin;

/** Base class of the commands that connect to the cluster or run one of its members. */
public abstract class ClusterCommand extends DataCommand {
    @Mixin
    protected BindSettings network;

    @Mixin
    protected ClusterSettings cluster;
}
