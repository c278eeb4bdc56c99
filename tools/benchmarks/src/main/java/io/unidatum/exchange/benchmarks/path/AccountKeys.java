package io.unidatum.exchange.benchmarks.path;

import io.unidatum.exchange.client.ClientDriver;
import io.unidatum.exchange.client.ClientDriverContext;
import io.unidatum.exchange.client.binary.BinaryClientContext;
import io.unidatum.exchange.client.binary.GatewayAddress;
import io.unidatum.exchange.drills.exchange.ApiKey;
import io.unidatum.exchange.drills.exchange.Await;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.driver.RestDriver;
import io.unidatum.exchange.driver.RestRequest;
import io.unidatum.exchange.runtime.Hmac;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;

/** The API keys of the test accounts, with which the benchmarks sign. A key has its account's id. Immutable. */
public final class AccountKeys {
    public static final int FIRST_ACCOUNT = 1_001;
    public static final int ACCOUNTS = 100;

    /** For a bare server, which gets the same requests as the exchange and ignores their signatures. */
    public static final AccountKeys UNREGISTERED = new AccountKeys("unregistered");

    private static final int GENERATION = 1;
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final String masterSecret;

    private AccountKeys(final String masterSecret) {
        this.masterSecret = masterSecret;
    }

    /**
     * Creates the keys, and waits until the gateway accepts them. They may read, trade and withdraw. One session sends
     * all commands, because {@code exchange admin api-key} would start a JVM for each key.
     */
    public static AccountKeys create(final RunningExchange exchange) throws IOException {
        try (ClientDriver driver = ClientDriver.launch(new ClientDriverContext());
                BulkSender operator = new BulkSender(exchange, driver, "operator")) {
            operator.expectProofs();
            operator.apply(ACCOUNTS, (command, i) -> command.account(FIRST_ACCOUNT + i)
                    .setApiKey()
                    .apiKeyId(FIRST_ACCOUNT + i)
                    .generation(GENERATION)
                    .enabled(BooleanType.TRUE)
                    .permissions()
                    .read(true)
                    .trade(true)
                    .withdraw(true));
        }

        final AccountKeys keys = new AccountKeys(exchange.secret("api-master.secret"));
        final ApiKey last = keys.of(FIRST_ACCOUNT + ACCOUNTS - 1);
        final RestDriver rest = new RestDriver(
                exchange.http(), exchange.host(), exchange.ports().rest(0), TIMEOUT);
        final RestRequest read = RestRequest.of("GET", "/api/v1/account/balance", null);
        Await.until("the gateway knows the API keys", TIMEOUT, () -> rest.call(signed(read, last))
                .isOk());

        return keys;
    }

    /** Derives the secret as the gateway does. */
    public ApiKey of(final long account) {
        return new ApiKey(Long.toString(account), Hmac.sign(masterSecret, "api-key:" + account + ":" + GENERATION));
    }

    /** Signs a request of the native REST API at the present time. */
    public static RestRequest signed(final RestRequest request, final ApiKey key) {
        return request.signed(key.id(), secretOf(key), Long.toString(System.currentTimeMillis()));
    }

    /** Returns the message that authenticates the WebSocket which has received this {@code welcome}. */
    public static JsonObject authentication(final String welcome, final ApiKey key) {
        final long nowMs = System.currentTimeMillis();
        final String signature =
                key.sign(nowMs + "\nAUTH\n" + new JsonObject(welcome).getString("connection_id") + "\n");

        return JsonObject.of("type", "auth", "api_key", key.id(), "timestamp", nowMs, "signature", signature);
    }

    /** Returns the settings of a client that logs on to the local binary port with a key. */
    public static BinaryClientContext binaryLogon(final int port, final ApiKey key) {
        return new BinaryClientContext()
                .gateways(List.of(new GatewayAddress("127.0.0.1", port)))
                .apiKey(Long.parseLong(key.id()), secretOf(key));
    }

    public static byte[] secretOf(final ApiKey key) {
        return HexFormat.of().parseHex(key.secret());
    }
}
