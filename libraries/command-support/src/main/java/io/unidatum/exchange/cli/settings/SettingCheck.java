package io.unidatum.exchange.cli.settings;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.runtime.settings.PathText;
import io.unidatum.exchange.runtime.settings.Secret;
import io.unidatum.exchange.runtime.settings.SettingField;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/** Validates a process's settings without starting it, and reports problems using the documented setting names. */
public final class SettingCheck {
    private final SettingSource source;

    public SettingCheck(final SettingSource source) {
        this.source = source;
    }

    /** Returns the first invalid value or conflict that a process would find, with some settings overridden. */
    public Optional<String> problem(final CommandLine process, final Map<String, String> overrides) {
        final List<String> args = new ArrayList<>();
        overrides.forEach((name, text) -> {
            final String option = SettingGroup.optionName(name);
            if (!text.isBlank() && process.getCommandSpec().findOption(option) != null) {
                args.add(option + "=" + text);
            }
        });
        if (process.getParent().getParseResult() == null) {
            // picocli looks at the parent's result while it parses a subcommand.
            process.getParent().parseArgs();
        }
        try {
            return conflict(process.parseArgs(args.toArray(String[]::new)));
        } catch (final ParameterException ex) {
            return Optional.of(explain(ex));
        }
    }

    /** Returns the first conflict between the settings of a command that has been parsed. */
    public Optional<String> conflict(final ParseResult parsed) {
        try {
            if (parsed.commandSpec().userObject() instanceof ProcessCommand process) {
                process.checkSettings(name ->
                        source.find(name).isPresent() || parsed.hasMatchedOption(SettingGroup.optionName(name)));
            }
            return Optional.empty();
        } catch (final IllegalArgumentException | UserError ex) {
            return Optional.of(ex.getMessage());
        }
    }

    /** Describes an invalid value in one line, with the setting's name, origin and allowed values. */
    public String explain(final ParameterException ex) {
        final SettingField setting = SettingSource.settingOf(ex.getArgSpec()).orElse(null);
        if (setting == null) {
            return ex.getMessage();
        }
        final String text = ex.getValue();
        final String value = setting.type() == Secret.class || text == null ? "" : "=" + setting.printable(text);
        final boolean isOption =
                text != null && source.find(setting.name()).filter(text::equals).isEmpty();
        final String origin = isOption ? "on the command line" : source.origin(setting.name());
        final boolean isMisread = setting.type() == Path.class && text != null && PathText.isMisread(text.strip());
        return setting.name() + value + " " + origin + " must be " + (isMisread ? PathText.ALLOWED : setting.allowed());
    }

    /** The settings that a command was given as options, by name. */
    public static Map<String, String> options(final ParseResult parsed) {
        final Map<String, String> options = new HashMap<>();
        for (final OptionSpec option : parsed.matchedOptions()) {
            final List<String> texts = option.originalStringValues();
            final String text = texts.isEmpty() ? "" : texts.get(texts.size() - 1);
            SettingSource.settingOf(option)
                    .ifPresent(setting -> options.put(setting.name(), text.isEmpty() ? option.fallbackValue() : text));
        }
        return options;
    }
}
