package io.unidatum.exchange.runtime.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.datagram.DatagramPacket;
import io.vertx.core.datagram.DatagramSocket;
import io.vertx.core.dns.AddressResolverOptions;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.PoolOptions;
import java.time.Duration;
import java.util.HexFormat;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests a server that keeps its name but changes its address, as a restarted pod does. */
class MovedServerTest {
    private static final int DNS_HEADER_LENGTH = 12;
    private static final int TYPE_AND_CLASS_LENGTH = 4;

    /** The flags and counts of a response with one question and one answer. */
    private static final byte[] ONE_ANSWER = HexFormat.of().parseHex("85800001000100000000");

    /** An A record of the question's name that lives for a second, without the last byte of its address 127.0.0.x. */
    private static final byte[] RECORD = HexFormat.of().parseHex("c00c000100010000000100047f0000");

    private final Vertx servers = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
    private final DatagramSocket nameServer = servers.createDatagramSocket()
            .handler(this::answer)
            .listen(0, "127.0.0.1")
            .await();
    private final Vertx vertx = Vertx.vertx(new VertxOptions()
            .setEventLoopPoolSize(1)
            .setAddressResolverOptions(new AddressResolverOptions()
                    .addServer("127.0.0.1:" + nameServer.localAddress().port())));
    private volatile byte lastAddressByte = 1;

    @AfterEach
    void stop() {
        vertx.close().await();
        servers.close().await();
    }

    @Test
    void shouldFollowTheNameWhileCallsGoOn() {
        final HttpServer server = servers.createHttpServer()
                .requestHandler(
                        request -> request.response().end(request.localAddress().hostAddress()))
                .listen(0)
                .await();
        final BoundedVertxClient client =
                new BoundedVertxClient(vertx, new HttpClientOptions(), new PoolOptions(), 100);
        final String url = "http://ledger.exchange.test.:" + server.actualPort();
        assertThat(reachedAddress(client, url)).isEqualTo("127.0.0.1");

        lastAddressByte = 2;

        await().atMost(Duration.ofSeconds(30))
                .untilAsserted(() -> assertThat(reachedAddress(client, url)).isEqualTo("127.0.0.2"));
    }

    private static String reachedAddress(final BoundedVertxClient client, final String url) {
        return client.get(url, Duration.ofMinutes(1)).await().body().toString();
    }

    private void answer(final DatagramPacket packet) {
        final Buffer query = packet.data();
        int endOfName = DNS_HEADER_LENGTH;
        while (query.getByte(endOfName) != 0) {
            endOfName += query.getByte(endOfName) + 1;
        }
        final Buffer response = query.getBuffer(0, Short.BYTES)
                .appendBytes(ONE_ANSWER)
                .appendBuffer(query.getBuffer(DNS_HEADER_LENGTH, endOfName + 1 + TYPE_AND_CLASS_LENGTH))
                .appendBytes(RECORD)
                .appendByte(lastAddressByte);
        nameServer.send(response, packet.sender().port(), packet.sender().host());
    }
}
