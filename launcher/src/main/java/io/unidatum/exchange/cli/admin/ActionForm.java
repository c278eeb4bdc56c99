package io.unidatum.exchange.cli.admin;

import io.unidatum.exchange.cli.settings.SettingSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/**
 * An action of {@code exchange admin} as something to fill in.
 *
 * @param name of the action; of one of a group, the group's name is before it.
 */
public record ActionForm(String name, List<String> description, List<Field> fields) {
    /** Why somebody does something: a field of its own wherever the journal takes one. */
    public static final String REASON = "--reason";

    /**
     * A parameter or an option.
     *
     * @param name as {@link AdminConsole} takes it: {@code SYMBOL} or {@code --for}.
     * @param flag whether it is given without a value.
     * @param choices what it can be; empty if it is free.
     */
    public record Field(
            String name,
            String description,
            boolean required,
            boolean flag,
            List<String> choices,
            List<String> excludes) {}

    static ActionForm of(final CommandSpec spec) {
        return new ActionForm(
                spec.qualifiedName().replaceFirst("^exchange admin ", ""),
                Stream.of(spec.usageMessage().description())
                        .map(ActionForm::plain)
                        .toList(),
                fields(spec));
    }

    /** Settings of the process are none of its users' business. */
    private static List<Field> fields(final CommandSpec spec) {
        final List<Field> fields = new ArrayList<>();
        for (final PositionalParamSpec parameter : spec.positionalParameters()) {
            fields.add(field(parameter.paramLabel(), parameter, false));
        }
        for (final OptionSpec option : spec.options()) {
            if (SettingSource.settingOf(option).isEmpty() && !option.usageHelp() && !option.versionHelp()) {
                fields.add(field(option.longestName(), option, option.arity().max() == 0));
            }
        }
        return fields;
    }

    private static Field field(final String name, final ArgSpec arg, final boolean flag) {
        final List<String> choices = arg.type().isEnum()
                ? Stream.of(arg.type().getEnumConstants())
                        .map(constant -> constant.toString().toLowerCase(Locale.ROOT))
                        .toList()
                : List.of();
        // Options of a group stand for each other: only the whole says which is needed.
        final boolean required = arg.required() && arg.group() == null;
        return new Field(name, plain(String.join(" ", arg.description())), required, flag, choices, excludes(arg));
    }

    private static List<String> excludes(final ArgSpec arg) {
        return arg.group() == null || !arg.group().exclusive()
                ? List.of()
                : arg.group().args().stream()
                        .filter(other -> other != arg && other instanceof OptionSpec)
                        .map(other -> ((OptionSpec) other).longestName())
                        .toList();
    }

    /** As picocli would print it. */
    private static String plain(final String description) {
        return description.replace("%%", "%");
    }
}
