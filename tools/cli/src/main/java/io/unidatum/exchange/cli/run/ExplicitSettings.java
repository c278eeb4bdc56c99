package io.unidatum.exchange.cli.run;

import io.unidatum.exchange.cli.settings.SettingCheck;
import io.unidatum.exchange.cli.settings.SettingSource;
import io.unidatum.exchange.runtime.settings.Secret;
import io.unidatum.exchange.runtime.settings.SettingField;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/**
 * A command's settings as text, to be passed to its child processes, and the names of those that were set explicitly.
 * Secrets are omitted; child processes read them from the same source as this process.
 */
public final class ExplicitSettings {
    private final Map<String, String> values;
    private final Set<String> given;

    private ExplicitSettings(final Map<String, String> values, final Set<String> given) {
        this.values = values;
        this.given = given;
    }

    /** Collects a command's settings from its arguments, falling back to the source. */
    public static ExplicitSettings of(final ParseResult result, final SettingSource source) {
        final Map<String, String> values = new LinkedHashMap<>();
        final Set<String> given = new HashSet<>();
        final Map<String, String> options = SettingCheck.options(result);
        for (final OptionSpec option : result.commandSpec().options()) {
            SettingSource.settingOf(option).map(SettingField::name).ifPresent(name -> {
                final boolean onLine = result.hasMatchedOption(option);
                if (onLine || source.find(name).isPresent()) {
                    given.add(name);
                }
                final String text =
                        onLine ? options.get(name) : source.find(name).orElse(option.defaultValue());
                if (text != null && option.type() != Secret.class) {
                    values.put(name, text);
                }
            });
        }
        return new ExplicitSettings(values, given);
    }

    /** Whether a setting was given on the command line, in the environment or in the settings file. */
    public boolean isGiven(final String name) {
        return given.contains(name);
    }

    /** Returns a copy of all settings that have a value, by name. */
    public Map<String, String> values() {
        return new LinkedHashMap<>(values);
    }
}
