package io.unidatum.exchange.gateway.settings;

import io.unidatum.exchange.runtime.settings.Setting;
import io.unidatum.exchange.runtime.settings.SettingField;
import java.util.function.Predicate;

/** Limits on the gateway's connections and on their memory. Not thread safe; do not modify it after launch. */
public final class ConnectionLimits {
    /** The minimum per-address limit. A lower one would hinder a single customer's ordinary use. */
    private static final int MIN_PER_ADDRESS = 16;

    @Setting(
            name = "WS_MAX_CONNECTIONS",
            max = 1_000_000,
            text = "Maximum WebSockets per gateway, of all protocols together; 20000 with JVM_PROFILE=server")
    public int maxWebSockets = 2_000;

    @Setting(
            name = "WS_MAX_CONNECTIONS_PER_ACCOUNT",
            max = 1_000_000,
            text = "Maximum authenticated WebSockets per account and gateway; a firm may have three times as many")
    public int maxWebSocketsPerAccount = 200;

    @Setting(
            name = "WS_MAX_SUBSCRIPTIONS",
            text = "Maximum WebSocket subscriptions per gateway, beyond the first 8 of each socket; 400000 with "
                    + "JVM_PROFILE=server")
    public int maxSubscriptions = 100_000;

    @Setting(
            name = "REST_MAX_CONNECTIONS",
            max = 1_000_000,
            text = "Maximum HTTP connections to the REST port of a gateway")
    public int maxRestConnections = 4_000;

    @Setting(
            name = "ADDRESS_SHARE_PERCENT",
            max = 100,
            text = "Share of each limit on connections and sessions that one IP address may use, but at least 16")
    public int addressSharePercent = 50;

    @Setting(
            name = "CONNECTION_BUFFERS_MB",
            scale = Setting.MB_IN_BYTES,
            max = 65_536,
            text = "Memory for the buffered data of all connections of a gateway; beyond it, those with the largest "
                    + "backlog are closed. 128 with JVM_PROFILE=server")
    public long bufferBytes = 64 * Setting.MB_IN_BYTES;

    /** Applies the defaults of {@code JVM_PROFILE=server} to the settings that were not given. */
    public void useServerDefaults(final Predicate<String> isGiven) {
        if (!isGiven.test("WS_MAX_CONNECTIONS")) {
            maxWebSockets = 20_000;
        }
        if (!isGiven.test("WS_MAX_SUBSCRIPTIONS")) {
            maxSubscriptions = 400_000;
        }
        if (!isGiven.test("CONNECTION_BUFFERS_MB")) {
            bufferBytes = 128 * Setting.MB_IN_BYTES;
        }
    }

    /** Returns how much of a limit one address may use. */
    public int perAddress(final int limit) {
        return Math.max(MIN_PER_ADDRESS, limit * addressSharePercent / 100);
    }

    public void conclude() {
        SettingField.check(this);
    }
}
