package io.unidatum.exchange.cli.execution;

import io.unidatum.exchange.cli.settings.SettingSource;
import java.lang.reflect.Constructor;
import picocli.CommandLine;
import picocli.CommandLine.IFactory;

/** Instantiates commands, passing the {@link SettingSource} to those whose constructor takes one. */
final class CommandFactory implements IFactory {
    private final IFactory fallback = CommandLine.defaultFactory();
    private final SettingSource source;

    CommandFactory(final SettingSource source) {
        this.source = source;
    }

    @Override
    public <K> K create(final Class<K> type) throws Exception {
        for (final Constructor<?> constructor : type.getDeclaredConstructors()) {
            if (constructor.getParameterCount() == 1 && constructor.getParameterTypes()[0] == SettingSource.class) {
                return type.cast(constructor.newInstance(source));
            }
        }
        return fallback.create(type);
    }
}
