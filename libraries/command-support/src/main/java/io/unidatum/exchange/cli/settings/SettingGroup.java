package io.unidatum.exchange.cli.settings;

import io.unidatum.exchange.runtime.settings.Secret;
import io.unidatum.exchange.runtime.settings.SettingField;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Visibility;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.IGetter;
import picocli.CommandLine.Model.ISetter;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

/** Base class of the picocli mixins for settings that commands share. Annotated fields become options. */
@Command
public abstract class SettingGroup {
    /** The objects that declare the settings, in the order in which these are documented. */
    protected List<Object> owners() {
        return List.of(this);
    }

    /** Adapts a setting to picocli's converter, getter and setter interfaces. */
    record Reader(SettingField setting) implements ITypeConverter<Object>, IGetter, ISetter {
        @Override
        public Object convert(final String value) {
            try {
                return setting.parse(value);
            } catch (final IllegalArgumentException ex) {
                throw new TypeConversionException("must be " + setting.allowed());
            }
        }

        @Override
        @SuppressWarnings("unchecked")
        public <T> T get() {
            return (T) setting.get();
        }

        @Override
        public <T> T set(final T value) {
            final T before = get();
            setting.set(value);
            return before;
        }
    }

    @Spec
    private void addTo(final CommandSpec command) {
        owners().stream()
                .flatMap(owner -> SettingField.of(owner).stream())
                .forEach(setting -> command.addOption(option(setting)));
    }

    static String optionName(final String setting) {
        return "--" + setting.toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private static OptionSpec option(final SettingField setting) {
        final Reader reader = new Reader(setting);
        final OptionSpec.Builder option = OptionSpec.builder(optionName(setting.name()))
                .type(setting.type())
                .paramLabel(setting.label())
                .converters(reader)
                .defaultValue(setting.defaultText())
                .description(setting.description().replace("%", "%%"))
                .hidden(setting.type() == Secret.class)
                .initialValue(setting.get())
                .getter(reader)
                .setter(reader);
        if (setting.isUrl()) {
            // Hide the default value, because the help would otherwise print the configured URL with its credentials.
            option.showDefaultValue(Visibility.NEVER);
            if (setting.defaultText() != null) {
                option.description(option.description()[0], "  Default: " + setting.defaultText());
            }
        }
        return (setting.isSwitch() ? option.arity("0..1").fallbackValue("true") : option).build();
    }
}
