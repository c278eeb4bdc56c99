package io.unidatum.exchange.webhooks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.runtime.IpNetworks;
import io.unidatum.exchange.testing.Slow;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.PfxOptions;
import java.io.File;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The transport records the requested address, and always connects to this test's own server instead. */
@Slow
class DeliveryClientTest {
    private static final String HOST = "hooks.example.test";
    private static final String PUBLIC = "11.0.0.1";
    private static final String UNREACHABLE = "11.0.0.2";
    private static final String PASSWORD = "changeit";
    private static final List<String> RECEIVED = new CopyOnWriteArrayList<>();
    private static final List<String> HUNG_UP = new CopyOnWriteArrayList<>();

    private static Vertx vertx;
    private static DeliveryClient.Transport trusting;
    private static int port;

    private final String server = HOST + ":" + port;
    private final SenderContext ctx = new SenderContext();
    private final List<String> dialled = new ArrayList<>();
    private DeliveryClient.Transport client = trusting;

    @BeforeAll
    static void start(@TempDir final Path folder) throws Exception {
        final String store = folder.resolve("store.p12").toString();
        final List<String> keytool = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/keytool"));
        keytool.addAll(List.of("-genkeypair", "-keyalg", "EC", "-dname", "CN=" + HOST, "-ext", "san=dns:" + HOST));
        keytool.addAll(List.of("-storepass", PASSWORD, "-keystore", store, "-J-XX:TieredStopAtLevel=1"));
        // The password protects nothing, and stretching it would take most of the time.
        for (final String use : List.of("keyPbe", "certPbe", "mac")) {
            keytool.add("-J-Dkeystore.pkcs12." + use + "IterationCount=1");
        }
        assertThat(new ProcessBuilder(keytool).start().waitFor()).isZero();
        final PfxOptions certificate = new PfxOptions().setPath(store).setPassword(PASSWORD);
        vertx = Vertx.vertx();
        port = vertx.createHttpServer(
                        new HttpServerOptions().setSsl(true).setSni(true).setKeyCertOptions(certificate))
                .requestHandler(request -> request.body().onSuccess(body -> answer(request, body.toString())))
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();
        final KeyStore keys = KeyStore.getInstance(new File(store), PASSWORD.toCharArray());
        trusting = DeliveryClient.transport(new SenderContext(), List.of(keys.getCertificate("mykey")));
    }

    private static void answer(final HttpServerRequest request, final String body) {
        RECEIVED.add(String.join(
                " ",
                request.connection().indicatedServerName(),
                request.getHeader("Host"),
                request.uri(),
                request.getHeader("webhook-id"),
                body));
        request.connection().closeHandler(closed -> HUNG_UP.add(request.path()));
        switch (request.path()) {
            case "/moved" ->
                request.response()
                        .setStatusCode(307)
                        .putHeader("Location", "https://127.0.0.1:" + port + "/in")
                        .end();
            case "/endless" -> request.response().setChunked(true).write("x".repeat(100_000));
            case "/unfinished" -> request.response().setChunked(true).write("x");
            case "/dropped" -> request.connection().close();
            default -> request.response().setStatusCode(204).end();
        }
    }

    @AfterAll
    static void stop() {
        vertx.close().await();
    }

    @BeforeEach
    void reset() {
        RECEIVED.clear();
        ctx.timeout = Duration.ofSeconds(60);
        resolveTo(PUBLIC);
    }

    @Test
    void shouldDialTheCheckedAddressAndNameTheHost() throws DeliveryException {
        post(server + "/in?token=1");

        assertThat(dialled).containsExactly(PUBLIC + ":" + port);
        assertThat(RECEIVED).containsExactly(HOST + " " + server + " /in?token=1 evt_1 {}");
    }

    @Test
    void shouldDialPort443ByDefault() {
        resolveTo(UNREACHABLE);

        assertThatThrownBy(() -> post(HOST)).hasMessage("no connection to " + HOST + ":443");
        assertThat(dialled).containsExactly(UNREACHABLE + ":443");
    }

    @Test
    void shouldCheckAgainForEachMessageThoughAConnectionIsOpen() throws DeliveryException {
        post(server);
        resolveTo("10.0.0.1");

        assertThatThrownBy(() -> post(server)).hasMessageContaining("not public");
        assertThat(dialled).containsExactly(PUBLIC + ":" + port);
    }

    @Test
    void shouldDialNothingUnlessEveryAddressIsPublic() {
        ctx.deniedNetworks = IpNetworks.parse("12.0.0.0/8");
        ctx.allowsLocalhost = true;
        for (final String other : List.of("127.0.0.1", "192.168.0.1", "fd00::1", "64:ff9b::10.0.0.1", "12.0.0.1")) {
            resolveTo(PUBLIC, PUBLIC, PUBLIC, other);
            assertThatThrownBy(() -> post(server))
                    .hasMessage(HOST + " does not resolve, or has an address that is not public");
        }
        ctx.resolver = host -> {
            throw new UnknownHostException(host);
        };
        assertThatThrownBy(() -> post(server))
                .hasMessage(HOST + " does not resolve, or has an address that is not public");
        assertThat(dialled).isEmpty();
    }

    @Test
    void shouldNotTrustTheGatewayWithTheUrl() {
        resolveTo("127.0.0.1");

        assertThatThrownBy(() -> post("localhost:" + port)).hasMessageContaining("public host name");
        assertThat(dialled).isEmpty();
    }

    @Test
    void shouldTryTheNextAddress() throws DeliveryException {
        resolveTo(UNREACHABLE, PUBLIC);

        post(server);

        assertThat(dialled).containsExactly(UNREACHABLE + ":" + port, PUBLIC + ":" + port);
    }

    @Test
    void shouldDeliverToAHostWhoseFirstAddressIsIpv6() throws DeliveryException {
        // The server listens on IPv4 only, so the test does not depend on this machine having IPv6.
        final int plainPort = vertx.createHttpServer()
                .requestHandler(request -> {
                    RECEIVED.add(request.path());
                    request.response().setStatusCode(204).end();
                })
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();
        ctx.allowsLocalhost = true;
        resolveTo("::1", "127.0.0.1");

        new DeliveryClient(ctx, client).post("http://localhost:" + plainPort + "/in", Map.of(), "{}");

        assertThat(RECEIVED).containsExactly("/in");
    }

    @Test
    void shouldSendNothingToACertificateOfAnotherNameOrAuthority() {
        assertThatThrownBy(() -> post("other.example.test:" + port)).hasMessageContaining("TLS handshake failed");
        client = DeliveryClient.transport(ctx, null);
        assertThatThrownBy(() -> post(server)).hasMessageContaining("TLS handshake failed");
        assertThat(RECEIVED).isEmpty();
    }

    @Test
    void shouldFollowNoRedirect() {
        assertThatThrownBy(() -> post(server + "/moved")).hasMessage("HTTP 307: redirects are not followed");
        assertThat(RECEIVED).hasSize(1);
    }

    @Test
    void shouldHangUpOnAResponseThatIsTooLong() throws DeliveryException {
        post(server + "/endless");

        await().until(() -> HUNG_UP.contains("/endless"));
    }

    @Test
    void shouldGiveUpOnAResponseThatDoesNotEnd() {
        ctx.timeout = Duration.ofSeconds(1);

        // On a busy machine, the timeout may expire during the handshake.
        assertThatThrownBy(() -> post(server + "/unfinished"))
                .hasMessageMatching("no (complete response|connection).*");
        await().until(() -> RECEIVED.isEmpty() || HUNG_UP.contains("/unfinished"));
    }

    @Test
    void shouldNotCountADroppedConnectionAsDelivered() {
        assertThatThrownBy(() -> post(server + "/dropped")).hasMessageContaining("without a valid HTTP response");
    }

    @Test
    void shouldRejectAPlaintextGatewayUrl() {
        ctx.gatewayUrl = URI.create("http://exchange.example.test");

        assertThatIllegalArgumentException().isThrownBy(ctx::conclude).withMessageContaining("https://");
    }

    private void resolveTo(final String... literals) {
        ctx.resolver = host -> {
            final InetAddress[] addresses = new InetAddress[literals.length];
            for (int i = 0; i < literals.length; i++) {
                addresses[i] = InetAddress.getByAddress(
                        host, InetAddress.getByName(literals[i]).getAddress());
            }
            return addresses;
        };
    }

    private void post(final String target) throws DeliveryException {
        new DeliveryClient(ctx, (request, address) -> {
                    dialled.add(address.getHostAddress() + ":"
                            + URI.create(request.url()).getPort());
                    if (address.getHostAddress().equals(UNREACHABLE)) {
                        throw new ConnectException();
                    }
                    return client.send(request, InetAddress.getByName("127.0.0.1"));
                })
                .post("https://" + target, Map.of("webhook-id", "evt_1"), "{}");
    }
}
