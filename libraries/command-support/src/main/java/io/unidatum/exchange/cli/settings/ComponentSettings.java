package io.unidatum.exchange.cli.settings;

import java.util.List;

/** A picocli mixin that exposes the settings declared in a component's context. */
public final class ComponentSettings<T> extends SettingGroup {
    private final T values;

    /** Creates a mixin whose options set the fields of the given object. */
    public ComponentSettings(final T values) {
        this.values = values;
    }

    @Override
    protected List<Object> owners() {
        return List.of(values);
    }

    /** Returns the object, whose fields are populated once the command line has been parsed. */
    public T get() {
        return values;
    }
}
