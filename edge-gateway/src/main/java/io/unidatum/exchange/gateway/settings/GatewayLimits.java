package io.unidatum.exchange.gateway.settings;

import io.unidatum.exchange.runtime.settings.Checks;
import io.unidatum.exchange.runtime.settings.Setting;
import io.unidatum.exchange.runtime.settings.SettingField;
import java.time.Duration;

/** The gateway's resource limits and timeouts. Not thread safe; do not modify it after launch. */
public final class GatewayLimits {
    @Setting(
            name = "ORDER_TIMEOUT_MS",
            min = 100,
            max = 20_000,
            allowed = "milliseconds",
            text = "How long a gateway waits for an order's outcome, elections included, before it responds with 504 "
                    + "IN_DOUBT")
    public Duration orderTimeout = Duration.ofSeconds(8);

    @Setting(
            name = "LEADER_PATIENCE_MS",
            min = 2_500,
            allowed = "milliseconds",
            text = "How long the cluster may be silent before new orders get 503 NO_LEADER at once")
    public Duration leaderTimeout = Duration.ofSeconds(3);

    @Setting(
            name = "DRAIN_MS",
            text = "Maximum time that a stopping gateway keeps serving; it stops earlier after 0.3 s without a "
                    + "request, but with TLS_BY_PROXY not within 3 s. Keep it below your supervisor's kill timeout")
    public Duration drainTime = Duration.ofSeconds(5);

    @Setting(
            name = "ORDER_BACKLOG",
            min = 0,
            max = 4_000,
            text = "Maximum order requests over HTTP that wait for a response under lasting overload; further orders "
                    + "get 503 OVERLOADED. 0 = no limit")
    public int orderBacklog = 512;

    /** The number of REST requests in progress at which all but those that reduce risk are refused. */
    public int maxRequestsInFlight = 4_000;

    /** The number of subscriptions that one WebSocket connection may have. */
    public int maxSubscriptionsPerConnection = 1_024;

    /** The size of the largest request body. */
    public int maxBodyBytes = 64 * 1024;

    /** The size of the largest WebSocket message from a client. */
    public int maxWebSocketFrameBytes = 16 * 1024;

    /** The number of bytes waiting for one WebSocket client above which its updates are conflated. */
    public int webSocketQueueBytes = 256 * 1024;

    /** The number of commands in flight to the cluster beyond which new orders need their firm's share of a reserve. */
    public int windowSize = 4_096;

    /** Maximum time that a read waits for its {@code min_sequence}. */
    public Duration readWait = Duration.ofSeconds(3);

    /** The time without requests after which a draining gateway stops. */
    public Duration drainQuiet = Duration.ofMillis(300);

    /** The interval between WebSocket heartbeats. */
    public Duration heartbeatInterval = Duration.ofSeconds(15);

    public void conclude() {
        SettingField.check(this);

        Checks.range("maxRequestsInFlight", maxRequestsInFlight, 1, 1_000_000);
        Checks.range("maxSubscriptionsPerConnection", maxSubscriptionsPerConnection, 1, 10_000);
        Checks.range("maxBodyBytes", maxBodyBytes, 1024, 1024 * 1024);
        Checks.range("maxWebSocketFrameBytes", maxWebSocketFrameBytes, 1024, 1024 * 1024);
        Checks.range("webSocketQueueBytes", webSocketQueueBytes, 4096, 64 * 1024 * 1024);
        Checks.range("windowSize", windowSize, 1, 32_768);
        Checks.check(!readWait.isNegative(), "readWait: " + readWait + " is negative");
        Checks.check(!drainQuiet.isNegative(), "drainQuiet: " + drainQuiet + " is negative");
        Checks.check(
                heartbeatInterval.compareTo(Duration.ofMillis(100)) >= 0, "heartbeatInterval: shorter than 100 ms");
    }
}
