package io.unidatum.exchange.cli.operator.admin.action;

import io.unidatum.exchange.cli.base.ShellWord;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;

/**
 * Writes a command line that invokes an action. Callers name the action by its class and an option by the action's
 * constant, so that a renamed command or option cannot leave a wrong line behind. Stateless.
 */
public final class Invocation {
    /** Ends the options, so that a negative number is not taken for one. */
    public static final String END_OF_OPTIONS = "--";

    private Invocation() {}

    /** Returns the command line, quoted for a shell. Empty arguments are left out. */
    public static String of(final Class<? extends AdminAction> action, final Object... arguments) {
        return Stream.concat(names(action), Stream.of(arguments).map(String::valueOf))
                .filter(word -> !word.isEmpty())
                .map(ShellWord::of)
                .collect(Collectors.joining(" ", "exchange admin ", ""));
    }

    public static String option(final String name, final String value) {
        return name + "=" + value;
    }

    /** Returns an empty argument if the value is empty. */
    public static String optional(final String name, final String value) {
        return value.isEmpty() ? "" : option(name, value);
    }

    /** The action of a group, such as {@code people close}, is a class inside the group's command. */
    private static Stream<String> names(final Class<?> action) {
        return Stream.of(action.getEnclosingClass(), action)
                .filter(type -> type != null && type.isAnnotationPresent(Command.class))
                .map(type -> type.getAnnotation(Command.class).name());
    }
}
