package io.unidatum.exchange.cli.operator.admin.action;

import io.unidatum.exchange.cli.settings.SettingSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/**
 * Describes an {@code exchange admin} action as a form for the operators' page.
 *
 * @param name the action's name, prefixed with its group's name if it belongs to one.
 * @param declaration null for a command that is not an {@link AdminAction}, such as a listing.
 */
public record ActionForm(String name, List<String> description, List<Field> fields, Declaration declaration) {
    /** The option that carries the operator's reason, in actions that record one. */
    public static final String REASON = "--reason";

    /** Begins the line of an effect that names a withdrawal's beneficiary, which not every operator may see. */
    public static final String PAYEE = "Pay to: ";

    private static final String FLAG = "FLAG";
    private static final Set<Class<?>> INTEGER_TYPES = Set.of(int.class, long.class, Integer.class, Long.class);

    /**
     * A positional parameter or an option.
     *
     * @param name the key that the page sends, such as {@code SYMBOL} or {@code --for}.
     * @param kind the value's label in the help, such as {@code ASSET} or {@code PPM}; {@code FLAG} if it takes no
     *     value, and {@code NUMBER} for a plain integer.
     * @param fallback the default value, or null.
     * @param choices the allowed values; empty if unrestricted.
     */
    public record Field(
            String name,
            String description,
            boolean required,
            String kind,
            String fallback,
            List<String> choices,
            List<String> excludes) {
        /** Creates a required field. */
        public Field(final String name, final String description, final List<String> choices) {
            this(name, description, true, name, null, choices, List.of());
        }

        public boolean flag() {
            return kind.equals(FLAG);
        }
    }

    public boolean isOnPage() {
        return declaration != null && declaration.isOnPage();
    }

    public static ActionForm of(final CommandSpec spec) {
        return new ActionForm(
                spec.qualifiedName().replaceFirst("^exchange admin ", ""),
                Stream.of(spec.usageMessage().description())
                        .map(ActionForm::plain)
                        .toList(),
                fields(spec),
                spec.userObject() instanceof AdminAction action ? action.declaration() : null);
    }

    /** Returns the action's fields. Process settings are excluded, because users of the page must not change them. */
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
        final List<String> choices = new ArrayList<>();
        if (arg.completionCandidates() != null) {
            arg.completionCandidates().forEach(choice -> choices.add(choice.toLowerCase(Locale.ROOT)));
        }
        final boolean isNumber =
                INTEGER_TYPES.contains(arg.type()) && !arg.paramLabel().matches("ACCOUNT|TIER|.*PPM");
        final String kind = flag ? FLAG : isNumber ? "NUMBER" : arg.paramLabel();
        // Options in a group are alternatives, so none is required individually.
        final boolean required = arg.required() && arg.group() == null;
        final String description = plain(String.join(" ", arg.description()));
        return new Field(name, description, required, kind, arg.defaultValue(), choices, excludes(arg));
    }

    private static List<String> excludes(final ArgSpec arg) {
        return arg.group() == null || !arg.group().exclusive()
                ? List.of()
                : arg.group().args().stream()
                        .filter(other -> other != arg && other instanceof OptionSpec)
                        .map(other -> ((OptionSpec) other).longestName())
                        .toList();
    }

    /** Unescapes percent signs, as picocli does when it prints help. */
    private static String plain(final String description) {
        return description.replace("%%", "%");
    }
}
