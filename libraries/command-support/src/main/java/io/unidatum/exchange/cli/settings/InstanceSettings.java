package io.unidatum.exchange.cli.settings;

import io.unidatum.exchange.runtime.settings.Setting;

/** The setting that distinguishes instances of the same component. Read-only after parsing. */
public final class InstanceSettings extends SettingGroup {
    @Setting(
            name = "INSTANCE",
            min = 0,
            max = 99,
            allowed = "a number",
            text = "Number of this instance, to distinguish several that share a machine and a data folder. `run` "
                    + "sets it")
    private int instance;

    /** Returns the process name: the component name, followed by the instance number unless that is 0. */
    public String name(final String part) {
        return name(part, instance);
    }

    /** Returns the process name of the given zero-based instance. */
    public static String name(final String part, final int copy) {
        return copy == 0 ? part : part + "-" + copy;
    }
}
