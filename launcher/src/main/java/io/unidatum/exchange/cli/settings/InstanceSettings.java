package io.unidatum.exchange.cli.settings;

import io.unidatum.exchange.runtime.settings.Setting;

/** Which of several copies of its kind a process is. Not to be changed afterwards. */
public final class InstanceSettings extends SettingGroup {
    @Setting(
            name = "INSTANCE",
            min = 0,
            max = 99,
            allowed = "a number",
            text = "Number of this instance, to distinguish several that share a machine and a data folder. `run` "
                    + "sets it")
    private int instance;

    /** The name of this process: that of its part, from the second copy on with its number. */
    public String name(final String part) {
        return name(part, instance);
    }

    /** The same for a copy, counted from 0. */
    public static String name(final String part, final int copy) {
        return copy == 0 ? part : part + "-" + copy;
    }
}
