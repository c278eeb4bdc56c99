package io.unidatum.exchange.cli.laboratory;

import io.unidatum.exchange.cli.AddedCommands;
import io.unidatum.exchange.cli.demo.DemoCommand;
import io.unidatum.exchange.cli.devnet.DecoinDevnetCommand;
import io.unidatum.exchange.cli.prepare.PrepareCommand;
import io.unidatum.exchange.cli.prepare.TrainAllCommand;
import io.unidatum.exchange.cli.registry.BenchCommand;
import io.unidatum.exchange.cli.registry.DrillCommand;
import io.unidatum.exchange.cli.replay.ReplayCommand;
import io.unidatum.exchange.cli.run.CleanCommand;
import io.unidatum.exchange.cli.run.DownCommand;
import io.unidatum.exchange.cli.run.LogsCommand;
import io.unidatum.exchange.cli.run.RunCommand;
import java.util.List;

/** Registers the development and test commands with the launcher. */
public final class LaboratoryCommands implements AddedCommands {
    @Override
    public List<Class<?>> commands() {
        return List.of(
                RunCommand.class,
                LogsCommand.class,
                DownCommand.class,
                CleanCommand.class,
                DemoCommand.class,
                ReplayCommand.class,
                BenchCommand.class,
                DrillCommand.class,
                DecoinDevnetCommand.class,
                PrepareCommand.class,
                TrainAllCommand.class);
    }
}
