package io.unidatum.exchange.cli.settings;

import java.util.List;

/** The settings that a component declares itself in its context, as a mixin. */
public final class ComponentSettings<T> extends SettingGroup {
    private final T values;

    /** Makes options that set the fields of this object. */
    public ComponentSettings(final T values) {
        this.values = values;
    }

    @Override
    protected List<Object> owners() {
        return List.of(values);
    }

    /** The object, whose fields have their values once the command line is parsed. */
    public T get() {
        return values;
    }
}
