package io.unidatum.exchange.cli.settings;

import io.unidatum.exchange.runtime.settings.Endpoints;
import io.unidatum.exchange.runtime.settings.Setting;
import java.util.List;

/** Settings for the gateway addresses that monitoring commands query. Read-only after parsing. */
public final class GatewayStatusSettings extends SettingGroup {
    @Setting(
            name = "GATEWAY_STATUS",
            text = "Where the gateways serve /health, for `status`, `monitor` and `desk` on several hosts. Not set: "
                    + "the gateways that `run` starts")
    private Endpoints gateways;

    /** HOST:PORT of each gateway; empty if they are not set. */
    public List<String> all() {
        return gateways == null ? List.of() : gateways.all();
    }
}
