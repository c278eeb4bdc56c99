package io.unidatum.exchange.client.binary;

import io.unidatum.exchange.protocol.ProtocolLimits;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;

/** Fluent configuration for a {@link BinaryClient}, validated by {@link #conclude()}. Not thread safe. */
public final class BinaryClientContext {
    /** Length of an API key's secret in bytes. */
    public static final int SECRET_LENGTH = 32;

    private static final int MAX_WINDOW = 4_096;

    private List<GatewayAddress> gateways = List.of();
    private SSLContext tls;
    private long apiKeyId;
    private byte[] secret = new byte[0];
    private long testAccount;
    private boolean cancelOnDisconnect;
    private long connectionId;
    private long gracePeriodNs;
    private BinaryEventListener eventListener = new BinaryEventListener() {};
    private long eventsAfter = -1;
    private boolean followReferenceData;
    private int windowSize = 256;
    private boolean numberCommands;
    private int heartbeatIntervalMs = 1_000;
    private int connectTimeoutMs = 2_000;
    private long minBackOffNs = TimeUnit.MILLISECONDS.toNanos(20);
    private long maxBackOffNs = TimeUnit.SECONDS.toNanos(1);
    private long stalePatienceNs = TimeUnit.SECONDS.toNanos(1);
    private String name = "binary-client";

    /**
     * Validates the configuration.
     *
     * @return this.
     * @throws IllegalArgumentException if a setting is missing or invalid; the message names it and its valid values.
     */
    public BinaryClientContext conclude() {
        check(!gateways.isEmpty(), "gateways: at least one gateway's address is needed");
        check(
                apiKeyId == 0 || secret.length == SECRET_LENGTH,
                "secret: an API key's secret has 32 bytes, given as 64 hex digits");
        check(apiKeyId == 0 || testAccount == 0, "testAccount: only without an API key");
        check(
                gracePeriodNs >= 0 && gracePeriodNs <= ProtocolLimits.MAX_GRACE_PERIOD_NS,
                "gracePeriodNs: not in 0 to 300 s");
        check(eventsAfter >= -1, "eventsAfter: -1, 0 or a sequence");
        check(windowSize >= 1 && windowSize <= MAX_WINDOW, "windowSize: not in 1 to " + MAX_WINDOW);
        check(heartbeatIntervalMs >= 100 && heartbeatIntervalMs <= 60_000, "heartbeatIntervalMs: not in 100 to 60000");
        check(connectTimeoutMs >= 1, "connectTimeoutMs: not above 0");
        check(minBackOffNs > 0 && maxBackOffNs >= minBackOffNs, "back-off: not above 0, or maximum below minimum");
        return this;
    }

    /** Gateways to log on to, tried in turn. */
    public List<GatewayAddress> gateways() {
        return gateways;
    }

    public BinaryClientContext gateways(final List<GatewayAddress> value) {
        gateways = List.copyOf(value);
        return this;
    }

    /** TLS context, used with host name verification; null for plain TCP (development mode only). */
    public SSLContext tls() {
        return tls;
    }

    public BinaryClientContext tls(final SSLContext value) {
        tls = value;
        return this;
    }

    /** Id of the API key to log on with; 0 for none (development mode only). */
    public long apiKeyId() {
        return apiKeyId;
    }

    /** The API key's secret, 32 bytes. */
    byte[] secret() {
        return secret;
    }

    /** Sets the API key and its secret. */
    public BinaryClientContext apiKey(final long id, final byte[] keySecret) {
        apiKeyId = id;
        secret = keySecret.clone();
        return this;
    }

    /** The test account to use in development mode without an API key; 0 selects the first. */
    public long testAccount() {
        return testAccount;
    }

    public BinaryClientContext testAccount(final long value) {
        testAccount = value;
        return this;
    }

    /** Whether cancel-on-disconnect is enabled. */
    public boolean cancelOnDisconnect() {
        return cancelOnDisconnect;
    }

    /** Id of the logical connection to open or resume; 0 for a new one. */
    public long connectionId() {
        return connectionId;
    }

    /** Delay in ns between a disconnect and the cancellation of orders, from 0 to 300 s. */
    public long gracePeriodNs() {
        return gracePeriodNs;
    }

    /**
     * Enables cancel-on-disconnect: orders are cancelled if the client stays disconnected for longer than the grace
     * period. Within that period, the client resumes the logical connection automatically.
     *
     * @param logicalConnectionId the logical connection to open or resume, or 0 for a new one.
     * @param gracePeriod the grace period in nanoseconds, from 0 to 300 seconds.
     * @return this.
     */
    public BinaryClientContext cancelOnDisconnect(final long logicalConnectionId, final long gracePeriod) {
        cancelOnDisconnect = true;
        connectionId = logicalConnectionId;
        gracePeriodNs = gracePeriod;
        return this;
    }

    /** The listener for session changes and private events. */
    public BinaryEventListener eventListener() {
        return eventListener;
    }

    public BinaryClientContext eventListener(final BinaryEventListener value) {
        eventListener = value;
        return this;
    }

    /** The sequence after which private events start; 0 starts with a snapshot, and -1 disables events. */
    public long eventsAfter() {
        return eventsAfter;
    }

    public BinaryClientContext eventsAfter(final long value) {
        eventsAfter = value;
        return this;
    }

    /** Whether the event listener gets all assets and markets after each logon, and then each change of a market. */
    public boolean followReferenceData() {
        return followReferenceData;
    }

    public BinaryClientContext followReferenceData(final boolean value) {
        followReferenceData = value;
        return this;
    }

    /** Maximum number of in-flight commands, unless they reduce risk. The gateway may impose a lower limit. */
    public int windowSize() {
        return windowSize;
    }

    public BinaryClientContext windowSize(final int value) {
        windowSize = value;
        return this;
    }

    /** Whether commands are numbered where the exchange supports it. The default is false. */
    public boolean numberCommands() {
        return numberCommands;
    }

    /**
     * Makes the client number its commands, so that the exchange's limit on remembered requests does not apply and no
     * retry takes effect after a later command. A command that a later one has overtaken is rejected with PASSED_OVER.
     *
     * <p>Outcomes still carry the caller's request ids, but the exchange does not remember them: submitting an id again
     * executes the command again. While the exchange cannot offer numbering, the client relies on request ids instead.
     *
     * @param value true to number commands.
     * @return this.
     */
    public BinaryClientContext numberCommands(final boolean value) {
        numberCommands = value;
        return this;
    }

    /** Heartbeat interval in ms. The connection is closed after three intervals without incoming data. */
    public int heartbeatIntervalMs() {
        return heartbeatIntervalMs;
    }

    public BinaryClientContext heartbeatIntervalMs(final int value) {
        heartbeatIntervalMs = value;
        return this;
    }

    /**
     * Timeout in ms, applied separately to connecting, to logging on and to starting to number commands. An address
     * that is silent is left after at most 700 ms, unless no other has answered since it was last tried.
     */
    public int connectTimeoutMs() {
        return connectTimeoutMs;
    }

    public BinaryClientContext connectTimeoutMs(final int value) {
        connectTimeoutMs = value;
        return this;
    }

    /** Initial back-off in ns after all gateways have failed. It doubles with each round. */
    public long minBackOffNs() {
        return minBackOffNs;
    }

    /** Maximum back-off in ns. */
    public long maxBackOffNs() {
        return maxBackOffNs;
    }

    /** Sets the minimum and maximum back-off between rounds of connection attempts, in ns. */
    public BinaryClientContext backOff(final long minNs, final long maxNs) {
        minBackOffNs = minNs;
        maxBackOffNs = maxNs;
        return this;
    }

    /**
     * How long a gateway may be stale before the client looks for another, in ns. This lets an ordinary election pass,
     * or else gives the other gateways time to notice it and refuse the logon. Only tests change it.
     */
    long stalePatienceNs() {
        return stalePatienceNs;
    }

    BinaryClientContext stalePatienceNs(final long patienceNs) {
        stalePatienceNs = patienceNs;
        return this;
    }

    /** Name prefix of the client's threads. */
    public String name() {
        return name;
    }

    public BinaryClientContext name(final String value) {
        name = value;
        return this;
    }

    private static void check(final boolean condition, final String message) {
        if (!condition) {
            throw new IllegalArgumentException(message);
        }
    }
}
