package io.unidatum.exchange.cli.settings;

import io.unidatum.exchange.runtime.settings.EndpointList;
import io.unidatum.exchange.runtime.settings.Setting;
import java.util.List;
import java.util.stream.IntStream;

/** Settings for the gateway addresses that monitoring commands query. Read-only after parsing. */
public final class GatewayStatusSettings extends SettingGroup {
    @Setting(
            name = "GATEWAY_STATUS",
            text = "Where the gateways serve /health, for `status`, `monitor`, `desk` and `admin` on several "
                    + "hosts. Not set: the gateways that `run` starts")
    private EndpointList gateways;

    /** Returns the host:port of each configured gateway, or an empty list if none is configured. */
    public List<String> all() {
        return gateways == null ? List.of() : gateways.all();
    }

    /**
     * Returns the host:port of each configured gateway. The default is the local gateways that {@code run} starts on
     * consecutive ports.
     */
    public List<String> orLocal(final String host, final int firstPort, final int count) {
        return gateways == null
                ? IntStream.range(0, count)
                        .mapToObj(i -> host + ":" + (firstPort + i))
                        .toList()
                : gateways.all();
    }
}
