package io.unidatum.exchange.cli.registry;

import io.unidatum.exchange.cli.base.BaseCommand;
import io.unidatum.exchange.runtime.task.Task;
import io.unidatum.exchange.runtime.task.TaskCatalogue;
import java.io.PrintWriter;
import java.util.Comparator;
import java.util.List;
import java.util.ServiceLoader;
import picocli.CommandLine.Parameters;

/** A command that lists and runs tasks of one kind. */
abstract class Registry extends BaseCommand {
    private static final int UNKNOWN = 2;

    private final String kind;

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "NAME",
            defaultValue = "list",
            description = "What to run; 'list' shows all.")
    private String name;

    @Parameters(index = "1..*", paramLabel = "ARGUMENT", description = "Arguments for it.")
    private List<String> arguments = List.of();

    Registry(final String kind) {
        this.kind = kind;
    }

    @Override
    public Integer call() throws Exception {
        final List<Task> tasks = ServiceLoader.load(TaskCatalogue.class).stream()
                .map(ServiceLoader.Provider::get)
                .filter(catalogue -> catalogue.kind().equals(kind))
                .flatMap(catalogue -> catalogue.tasks().stream())
                .toList();
        return run(kind, tasks, name, arguments, out());
    }

    static int run(
            final String kind,
            final List<Task> tasks,
            final String name,
            final List<String> arguments,
            final PrintWriter out)
            throws Exception {
        if (tasks.isEmpty()) {
            out.println("There is no " + kind + " yet.");
            return UNKNOWN;
        }
        final List<Task> sorted =
                tasks.stream().sorted(Comparator.comparing(Task::name)).toList();
        if (name.equals("list")) {
            for (final Task task : sorted) {
                out.printf("%-24s %s%n", task.name(), task.description());
                task.settings().forEach(setting -> out.printf("    %s%n", setting));
            }
            return 0;
        }
        for (final Task task : tasks) {
            if (task.name().equals(name)) {
                return task.program().run(arguments);
            }
        }
        out.println("There is no " + kind + " " + name + "; there are: "
                + String.join(", ", sorted.stream().map(Task::name).toList()));
        return UNKNOWN;
    }
}
