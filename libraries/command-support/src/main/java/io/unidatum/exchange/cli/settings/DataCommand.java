package io.unidatum.exchange.cli.settings;

import io.unidatum.exchange.cli.base.BaseCommand;
import picocli.CommandLine.Mixin;

/** A command that has a data folder. */
public abstract class DataCommand extends BaseCommand {
    @Mixin
    protected DataSettings data;
}
