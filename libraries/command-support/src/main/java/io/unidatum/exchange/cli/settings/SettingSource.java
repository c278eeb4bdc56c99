package io.unidatum.exchange.cli.settings;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.runtime.settings.SettingField;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import picocli.CommandLine.IDefaultValueProvider;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Supplies the settings that are not on the command line. It uses the environment first, then {@code .env.exchange} in
 * the working folder or the file that {@code EXCHANGE_ENV_FILE} names. An empty value counts as unset. Immutable.
 */
public final class SettingSource implements IDefaultValueProvider {
    /** The environment variable that overrides the path of the settings file. */
    public static final String FILE_VARIABLE = "EXCHANGE_ENV_FILE";

    /** The default name of the settings file. */
    public static final String DEFAULT_FILE = ".env.exchange";

    static final String IN_ENVIRONMENT = "in the environment";

    private final Map<String, Value> values;
    private final String fileName;
    private final Path dataDir;
    private final List<String> warnings;
    private final Map<String, String> running;

    /** A setting's text, and where it comes from. */
    record Value(String text, String origin) {}

    SettingSource(
            final Map<String, Value> values,
            final String fileName,
            final Path dataDir,
            final List<String> warnings,
            final Map<String, String> running) {
        this.values = Map.copyOf(values);
        this.fileName = fileName;
        this.dataDir = dataDir;
        this.warnings = List.copyOf(warnings);
        this.running = running;
    }

    /**
     * Returns a copy that also has the settings of the locally running exchange, as defaults for commands that inspect
     * or control it.
     */
    public SettingSource withRunning(final Map<String, String> settings) {
        return new SettingSource(values, fileName, dataDir, warnings, Map.copyOf(settings));
    }

    /**
     * Loads the settings from the environment and the settings file, if there is one.
     *
     * @param args the command line, which may specify the data folder.
     * @throws UserError if an explicitly named file is missing, or a file cannot be read.
     */
    public static SettingSource load(final Map<String, String> environment, final String... args) {
        return new SettingLoader(environment).load(List.of(args));
    }

    /** Returns the setting that an option represents, if any, such as {@code REST_PORT} for {@code --rest-port}. */
    public static Optional<SettingField> settingOf(final ArgSpec arg) {
        if (!(arg instanceof OptionSpec option)
                || option.converters().length == 0
                || !(option.converters()[0] instanceof SettingGroup.Reader reader)) {
            return Optional.empty();
        }
        return Optional.of(reader.setting());
    }

    /** The text of a setting; empty if neither the environment nor the file has it. */
    public Optional<String> find(final String name) {
        return Optional.ofNullable(values.get(name)).map(Value::text);
    }

    /** Describes the origin of a setting, such as "in the environment". */
    public String origin(final String name) {
        return values.containsKey(name) ? values.get(name).origin() : "on the command line";
    }

    /** The absolute path of the data folder. */
    public Path dataDir() {
        return dataDir;
    }

    /** Returns warnings about unknown names and ambiguous lines. None contains a value. */
    public List<String> warnings() {
        final List<String> all = new ArrayList<>(warnings);
        // Most environment variables belong to other programs, so report only likely misspellings of a setting.
        for (final String name : new TreeSet<>(values.keySet())) {
            if (name.contains("_") && origin(name).equals(IN_ENVIRONMENT) && !SettingNames.isKnown(name)) {
                SettingNames.closest(name)
                        .ifPresent(known -> all.add("the environment sets " + name
                                + ", which is not a setting: did you mean " + known + "?"));
            }
        }
        return all;
    }

    /** The absolute path of the settings file, whether it exists or not. */
    public String fileName() {
        return fileName;
    }

    @Override
    public String defaultValue(final ArgSpec arg) {
        // picocli interpolates variables in defaults, so escape any "$" in values such as passwords.
        return settingOf(arg)
                .map(SettingField::name)
                .flatMap(name -> find(name).or(() -> ofRunning(arg.command(), name)))
                .map(text -> text.replace("$", "$$"))
                .orElse(null);
    }

    private Optional<String> ofRunning(final CommandSpec command, final String name) {
        for (CommandSpec each = command; each != null; each = each.parent()) {
            if (each.userObject() instanceof UsesRunningSettings) {
                return nonEmpty(running.get(name));
            }
        }
        return Optional.empty();
    }

    private static Optional<String> nonEmpty(final String value) {
        return Optional.ofNullable(value).filter(text -> !text.isBlank());
    }
}
