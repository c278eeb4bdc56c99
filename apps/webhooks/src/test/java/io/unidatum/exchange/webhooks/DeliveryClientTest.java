package io.unidatum.exchange.webhooks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.runtime.IpNetworks;
import io.unidatum.exchange.runtime.http.BoundedVertxClient;
import io.unidatum.exchange.runtime.http.NotSentException;
import io.unidatum.exchange.testing.Slow;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.dns.AddressResolverOptions;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.net.PfxOptions;
import io.vertx.core.net.SocketAddress;
import java.net.ConnectException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.file.Path;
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
class DeliveryClientTest {
    private static final String HOST = "hooks.example.test";
    private static final String PUBLIC = "11.0.0.1";
    private static final String UNREACHABLE = "11.0.0.2";
    private static final String PASSWORD = "changeit";
    private static final List<String> RECEIVED = new CopyOnWriteArrayList<>();
    private static final List<String> HUNG_UP = new CopyOnWriteArrayList<>();

    private static DatagramSocket silentNameServer;
    private static Vertx vertx;
    private static BoundedVertxClient trusting;
    private static int port;

    private final SenderContext ctx = new SenderContext();
    private final List<String> dialled = new ArrayList<>();
    private BoundedVertxClient client = trusting;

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
        // This name server never responds, so the test fails if the HTTP client resolves a name itself.
        silentNameServer = new DatagramSocket(0, InetAddress.getByName("127.0.0.1"));
        vertx = Vertx.vertx(new VertxOptions()
                .setAddressResolverOptions(
                        new AddressResolverOptions().addServer("127.0.0.1:" + silentNameServer.getLocalPort())));
        port = vertx.createHttpServer(
                        new HttpServerOptions().setSsl(true).setSni(true).setKeyCertOptions(certificate))
                .requestHandler(request -> request.body().onSuccess(body -> answer(request, body.toString())))
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();
        trusting = open(DeliveryClient.options(new SenderContext()).setTrustOptions(certificate));
    }

    private static BoundedVertxClient open(final HttpClientOptions options) {
        return new BoundedVertxClient(vertx, options, new PoolOptions(), DeliveryClient.MAX_RESPONSE_BYTES);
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
        silentNameServer.close();
    }

    @BeforeEach
    void reset() {
        RECEIVED.clear();
        ctx.timeout = Duration.ofSeconds(60);
        resolveTo(PUBLIC);
    }

    @Test
    void shouldDialTheCheckedAddressAndNameTheHost() throws DeliveryException {
        post(HOST + "/in?token=1");

        assertThat(dialled).containsExactly(PUBLIC + ":443");
        assertThat(RECEIVED).containsExactly(HOST + " " + HOST + " /in?token=1 evt_1 {}");
    }

    @Test
    void shouldCheckAgainForEachMessageThoughAConnectionIsOpen() throws DeliveryException {
        post(HOST);
        resolveTo("10.0.0.1");

        assertThatThrownBy(() -> post(HOST)).hasMessageContaining("not public");
        assertThat(dialled).containsExactly(PUBLIC + ":443");
    }

    @Test
    void shouldDialNothingUnlessEveryAddressIsPublic() {
        ctx.deniedNetworks = IpNetworks.parse("12.0.0.0/8");
        ctx.allowsLocalhost = true;
        for (final String other : List.of("127.0.0.1", "192.168.0.1", "fd00::1", "64:ff9b::10.0.0.1", "12.0.0.1")) {
            resolveTo(PUBLIC, PUBLIC, PUBLIC, other);
            assertThatThrownBy(() -> post(HOST))
                    .hasMessage(HOST + " does not resolve, or has an address that is not public");
        }
        ctx.resolver = host -> {
            throw new UnknownHostException(host);
        };
        assertThatThrownBy(() -> post(HOST))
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
    @Slow
    void shouldTryTheNextAddress() throws DeliveryException {
        resolveTo(UNREACHABLE, PUBLIC);

        post(HOST + ":8443");

        assertThat(dialled).containsExactly(UNREACHABLE + ":8443", PUBLIC + ":8443");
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

        new DeliveryClient(ctx, client::sendForStatus).post("http://localhost:" + plainPort + "/in", Map.of(), "{}");

        assertThat(RECEIVED).containsExactly("/in");
    }

    @Test
    void shouldSendNothingToACertificateOfAnotherNameOrAuthority() {
        assertThatThrownBy(() -> post("other.example.test")).hasMessageContaining("TLS handshake failed");
        client = open(DeliveryClient.options(ctx));
        assertThatThrownBy(() -> post(HOST)).hasMessageContaining("TLS handshake failed");
        assertThat(RECEIVED).isEmpty();
    }

    @Test
    void shouldFollowNoRedirect() {
        assertThatThrownBy(() -> post(HOST + "/moved")).hasMessage("HTTP 307: redirects are not followed");
        assertThat(RECEIVED).hasSize(1);
    }

    @Test
    void shouldHangUpOnAResponseThatIsTooLong() throws DeliveryException {
        post(HOST + "/endless");

        await().until(() -> HUNG_UP.contains("/endless"));
    }

    @Test
    void shouldGiveUpOnAResponseThatDoesNotEnd() {
        ctx.timeout = Duration.ofSeconds(1);

        // On a busy machine, the timeout may expire during the handshake.
        assertThatThrownBy(() -> post(HOST + "/unfinished")).hasMessageMatching("no (complete response|connection).*");
        await().until(() -> RECEIVED.isEmpty() || HUNG_UP.contains("/unfinished"));
    }

    @Test
    void shouldNotCountADroppedConnectionAsDelivered() {
        assertThatThrownBy(() -> post(HOST + "/dropped")).hasMessageContaining("without a valid HTTP response");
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

    private void post(final String address) throws DeliveryException {
        new DeliveryClient(ctx, (options, body, timeout) -> {
                    final SocketAddress server = (SocketAddress) options.getServer();
                    dialled.add(server.host() + ":" + server.port());
                    return server.host().equals(UNREACHABLE)
                            ? Future.failedFuture(new NotSentException(new ConnectException()))
                            : client.sendForStatus(
                                    options.setServer(SocketAddress.inetSocketAddress(port, "127.0.0.1")),
                                    body,
                                    timeout);
                })
                .post("https://" + address, Map.of("webhook-id", "evt_1"), "{}");
    }
}
