package io.unidatum.exchange.cli.run;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.running.LocalDataFolder;
import io.unidatum.exchange.cli.settings.DataCommand;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code exchange logs}: the logs of the local exchange. */
@Command(
        name = "logs",
        description = "Shows the logs of the processes that 'run' started.",
        footer = {"", "Example: exchange logs gateway node -f"})
public final class LogsCommand extends DataCommand {
    private static final long POLL_MS = 300;

    @Parameters(paramLabel = "PROCESS", arity = "0..*", description = "Processes; default: all. node means all nodes.")
    private List<String> names = List.of();

    @Option(
            names = {"-f", "--follow"},
            description = "Keep showing new lines until Ctrl-C.")
    private boolean follow;

    @Option(
            names = {"-n", "--lines"},
            paramLabel = "NUMBER",
            defaultValue = "50",
            description = "Number of earlier lines of each log.")
    private int lines;

    @Override
    public Integer call() throws IOException, InterruptedException {
        final PrintWriter out = out();
        final List<LogTail> tails = new ArrayList<>();
        final List<Path> files = files(new LocalDataFolder(data.dataDir()));
        for (final Path file : files) {
            final String name = file.getFileName().toString().replaceFirst("\\.log$", "");
            tails.add(new LogTail(file, files.size() > 1 ? name + " | " : ""));
        }
        for (final LogTail tail : tails) {
            tail.last(lines).forEach(out::println);
        }
        out.flush();
        while (follow && !out.checkError()) {
            for (final LogTail tail : tails) {
                tail.added().forEach(out::println);
            }
            out.flush();
            Thread.sleep(POLL_MS);
        }
        return 0;
    }

    private List<Path> files(final LocalDataFolder folder) throws IOException {
        if (!Files.isDirectory(folder.logs())) {
            throw new UserError(
                    "there are no logs in " + folder.logs() + ": start the exchange with 'exchange run' first");
        }
        final List<Path> all;
        try (Stream<Path> entries = Files.list(folder.logs())) {
            all = entries.filter(file -> file.toString().endsWith(".log"))
                    .sorted()
                    .toList();
        }
        if (names.isEmpty()) {
            return all;
        }
        final List<Path> chosen = new ArrayList<>();
        for (final String name : names) {
            final List<Path> matching = all.stream()
                    .filter(file -> file.getFileName().toString().matches(Pattern.quote(name) + "(-[0-9]+)?\\.log"))
                    .toList();
            if (matching.isEmpty()) {
                throw new UserError("there is no log of " + name + " in " + folder.logs());
            }
            chosen.addAll(matching);
        }
        return chosen;
    }
}
