package io.unidatum.exchange.apitests.risk;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.apitests.fixtures.Exchange;
import io.unidatum.exchange.apitests.fixtures.RawBinaryClient;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.apitests.fixtures.WsClient;
import io.unidatum.exchange.gateway.EdgeGateway;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.order.CommandOutcomeDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.session.RejectCode;
import io.unidatum.exchange.sbe.session.RejectDecoder;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.time.Duration;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** While the cluster stalls, firms send orders until they are refused. The next firm's first order is still placed. */
@Slow
class SharedWindowTest {
    private static final int WINDOW = 128;
    private static final int LAST = 160;
    private static final Duration PATIENCE = Duration.ofSeconds(20);
    private static final String ORDER =
            "{'symbol':'DEC/USD','side':'buy','type':'limit','quantity':1,'price':5,'time_in_force':'ioc'}";

    @Test
    void shouldTakeOrdersOfOtherFirmsWhileOneFillsTheWindow() throws IOException {
        try (Exchange exchange = Exchange.launch(1);
                EdgeGateway gateway = exchange.gateway(ctx -> {
                    ctx.maxOrdersPerSecond = 10_000;
                    ctx.limits.windowSize = WINDOW;
                    ctx.limits.orderTimeout = PATIENCE;
                    ctx.limits.leaderTimeout = PATIENCE;
                    ctx.binary.port = 0;
                });
                WsClient first = authenticated(gateway, 1_001);
                WsClient second = authenticated(gateway, 1_002);
                RawBinaryClient firstBinary = loggedOn(gateway, 1_003);
                RawBinaryClient secondBinary = loggedOn(gateway, 1_004)) {
            exchange.cluster().holdDisk(0, true);
            try {
                flood(firstBinary, 1_003);
                flood(secondBinary, 1_004);
                flood(first);
                flood(second);
            } finally {
                exchange.cluster().holdDisk(0, false);
            }

            assertThat(response(second, 1).path("status").asInt()).isEqualTo(201);
            final CommandOutcomeDecoder outcome = new CommandOutcomeDecoder()
                    .wrapAndApplyHeader(next(secondBinary, CommandOutcomeDecoder.TEMPLATE_ID), 0, header());
            assertThat(outcome.requestIdLow()).isEqualTo(1);
            assertThat(outcome.rejectReason()).isEqualTo(RejectReason.NONE);
        }
    }

    private static WsClient authenticated(final EdgeGateway gateway, final long account) {
        final WsClient socket = WsClient.connect(gateway.webSocketPort());
        socket.send(RestClient.object("'type':'auth','account':" + account)).next("authenticated");
        place(socket, LAST + 1);
        assertThat(response(socket, LAST + 1).path("status").asInt()).isEqualTo(201);
        return socket;
    }

    private static void flood(final WsClient socket) {
        for (int id = 1; id <= LAST; id++) {
            place(socket, id);
        }
        final JsonNode refusal = socket.next(
                message -> message.path("id").asInt() == 1 || message.path("id").asInt() == LAST);
        assertThat(refusal.path("id").asInt()).as("%s", refusal).isEqualTo(LAST);
        assertThat(refusal.path("code").asText()).isEqualTo("OVERLOADED");
    }

    private static void place(final WsClient socket, final int id) {
        socket.send(RestClient.object("'type':'place','id':" + id + ",'order':" + ORDER));
    }

    private static JsonNode response(final WsClient socket, final int id) {
        return socket.next(message -> message.path("id").asInt() == id);
    }

    private static RawBinaryClient loggedOn(final EdgeGateway gateway, final long account) throws IOException {
        final RawBinaryClient client = new RawBinaryClient(gateway.binaryPort());
        client.write(client.logon(0, null, account));
        assertThat(client.next().templateId()).isNotEqualTo(RejectDecoder.TEMPLATE_ID);
        return client;
    }

    private static void flood(final RawBinaryClient client, final long account) {
        for (int id = 1; id <= LAST; id++) {
            final UnsafeBuffer order = BinaryRiskClient.order(account, id, false);
            client.write(RawBinaryClient.framed(order, order.capacity()));
        }
        final RejectDecoder reject = new RejectDecoder();
        do {
            reject.wrapAndApplyHeader(next(client, RejectDecoder.TEMPLATE_ID), 0, header());
            assertThat(reject.code()).isEqualTo(RejectCode.OVERLOADED);
            assertThat(reject.requestIdLow()).as("the refused order").isNotEqualTo(1);
        } while (reject.requestIdLow() != LAST);
    }

    private static UnsafeBuffer next(final RawBinaryClient client, final int templateId) {
        RawBinaryClient.Message message;
        do {
            message = client.next();
        } while (message.templateId() != templateId);
        return message.buffer();
    }

    private static MessageHeaderDecoder header() {
        return new MessageHeaderDecoder();
    }
}
