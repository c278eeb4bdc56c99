package io.unidatum.exchange.cli.settings;

import io.unidatum.exchange.runtime.settings.Setting;
import io.unidatum.exchange.runtime.settings.TextForm;
import java.net.URI;
import java.util.Map;

/** Settings of the operators' page. Read-only after parsing. */
public final class DeskSettings extends SettingGroup {
    @Setting(
            name = "DESK_HOST",
            label = "HOST",
            form = TextForm.HOST,
            text = "Address that the operators' page listens on. Anything but a loopback address requires "
                    + "TLS_CERT_FILE or TLS_BY_PROXY")
    public String host = "127.0.0.1";

    @Setting(name = "DESK_PORT", text = "Port of the operators' page")
    public int port = 9_091;

    @Setting(
            name = "DESK_TWO_PERSONS_ABOVE",
            label = "AMOUNTS",
            allowed = "amounts such as USD=1000,BTC=0.05, or none",
            text = "How much one operator can move per day on the operators' page without a second one's approval, "
                    + "such as `USD=1000,BTC=0.05`. Assets that are not listed always need approval")
    private AssetAmounts limits = AssetAmounts.NONE;

    @Setting(
            name = "PROMETHEUS_URL",
            text = "Address of Prometheus, from which the operators' page gets alerts. Not set: the page evaluates "
                    + "the rules on current metrics, which is enough for most of them")
    private URI prometheus;

    /** Returns the daily amount per asset that an operator may move without approval, in units of 10<sup>-8</sup>. */
    public Map<String, Long> limits() {
        return limits.units();
    }

    /** Address of Prometheus; null if there is none. */
    public String prometheus() {
        return prometheus == null ? null : prometheus.toString().replaceAll("/$", "");
    }
}
