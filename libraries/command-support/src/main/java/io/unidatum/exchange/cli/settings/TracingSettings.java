package io.unidatum.exchange.cli.settings;

import io.unidatum.exchange.runtime.settings.Setting;
import io.unidatum.exchange.runtime.trace.TraceSettings;
import java.net.URI;

/** Settings for request tracing. Read-only after parsing. */
public final class TracingSettings extends SettingGroup {
    @Setting(
            name = "TRACE_ENDPOINT",
            text = "Where to send traces (OTLP over HTTP), such as http://127.0.0.1:4318/v1/traces. Not set: no traces")
    private URI endpoint;

    @Setting(
            name = "TRACE_ONE_IN",
            text = "Trace one request in this many; use the same value for gateways and ledger adapters")
    private int oneIn = 100;

    @Setting(
            name = "TRACE_MAX_PER_SECOND",
            text = "Maximum spans per second that one process exports; the rest are dropped")
    private int maxPerSecond = 100;

    public TraceSettings settings() {
        return new TraceSettings(endpoint, oneIn, maxPerSecond);
    }
}
