package io.unidatum.exchange.cli.operator.journal;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.event.ApiKeyChangedDecoder;
import io.unidatum.exchange.sbe.event.ApiKeyChangedEncoder;
import io.unidatum.exchange.sbe.event.JournalAcknowledgedDecoder;
import io.unidatum.exchange.sbe.event.JournalAcknowledgedEncoder;
import io.unidatum.exchange.sbe.event.OrderAcceptedDecoder;
import io.unidatum.exchange.sbe.event.OrderAcceptedEncoder;
import io.unidatum.exchange.sbe.event.TradeDecoder;
import io.unidatum.exchange.sbe.event.TradeEncoder;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

class EventPrinterTest {
    private final MutableDirectBuffer buffer = new UnsafeBuffer(new byte[512]);
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();

    @Test
    void shouldPrintFieldsByTheirNames() throws IOException {
        final OrderAcceptedEncoder order = new OrderAcceptedEncoder().wrap(buffer, 0);
        order.origin().requestIdHigh(1).requestIdLow(-1).actor(5);
        order.orderId(17).account(1001).price(100_000_000).side(Side.BUY).clientOrderId("mine");
        order.flags().clear().postOnly(true);
        try (EventPrinter printer = new EventPrinter(out, true)) {
            printer.onEvent(
                    9,
                    7,
                    OrderAcceptedDecoder.TEMPLATE_ID,
                    buffer,
                    0,
                    OrderAcceptedDecoder.BLOCK_LENGTH,
                    OrderAcceptedDecoder.SCHEMA_VERSION);
            printer.onCommandEnd(9);
            printer.onFrameEnd(9, 192, 255);
        }
        final List<JsonNode> lines = lines();
        assertThat(lines.get(0).path("event").asText()).isEqualTo("OrderAccepted");
        assertThat(lines.get(0).path("sequence").asLong()).isEqualTo(9);
        assertThat(lines.get(0).path("fields").path("origin").path("requestId").asText())
                .isEqualTo("0000000000000001ffffffffffffffff");
        assertThat(lines.get(0).path("fields").path("orderId").asLong()).isEqualTo(17);
        assertThat(lines.get(0).path("fields").path("price").asLong()).isEqualTo(100_000_000);
        assertThat(lines.get(0).path("fields").path("side").asText()).isEqualTo("BUY");
        assertThat(lines.get(0).path("fields").path("clientOrderId").asText()).isEqualTo("mine");
        assertThat(lines.get(0).path("fields").path("flags"))
                .hasSize(1)
                .first()
                .extracting(JsonNode::asText)
                .isEqualTo("postOnly");
        assertThat(lines.get(1))
                .isEqualTo(new ObjectMapper()
                        .readTree("{\"frame\":9,\"position\":192,\"chainHash\":\"00000000000000ff\","
                                + "\"lastOfCommand\":true}"));
    }

    @Test
    void shouldMarkTheEndOfEachCommandOnce() throws IOException {
        printTwoFrames(true);

        assertThat(lines())
                .extracting(line -> (line.has("frame") ? "frame " + line.path("frame") : line.path("sequence")) + " "
                        + line.path("lastOfCommand").asText("-"))
                .containsExactly("1 true", "2 -", "frame 2 false", "3 true", "4 -", "frame 4 true");
    }

    @Test
    void shouldPrintOnlyEventsWhenFollowing() throws IOException {
        printTwoFrames(false);

        assertThat(lines()).hasSize(4).noneMatch(line -> line.has("lastOfCommand"));
    }

    @Test
    void shouldOmitFieldsThatAreNewerThanTheEvent() throws IOException {
        new TradeEncoder().wrap(buffer, 0).tradeId(3).quantity(5);
        try (EventPrinter printer = new EventPrinter(out, true)) {
            printer.onEvent(1, 1, TradeDecoder.TEMPLATE_ID, buffer, 0, TradeDecoder.BLOCK_LENGTH, 0);
        }
        assertThat(lines().get(0).path("fields").has("kind")).isFalse();
        assertThat(lines().get(0).path("fields").path("tradeId").asLong()).isEqualTo(3);
    }

    @Test
    void shouldNotConfuseAnIdWithTheIdOfAField() throws IOException {
        new ApiKeyChangedEncoder().wrap(buffer, 0).apiKeyId(42).generation(2);
        try (EventPrinter printer = new EventPrinter(out, true)) {
            printer.onEvent(
                    1,
                    1,
                    ApiKeyChangedDecoder.TEMPLATE_ID,
                    buffer,
                    0,
                    ApiKeyChangedDecoder.BLOCK_LENGTH,
                    ApiKeyChangedDecoder.SCHEMA_VERSION);
        }
        assertThat(lines().get(0).path("fields").path("apiKeyId").asLong()).isEqualTo(42);
        assertThat(lines().get(0).path("fields").has("apiKey")).isFalse();
    }

    @Test
    void shouldKeepTheSequencesOfEventAndConsumerApart() throws IOException {
        new JournalAcknowledgedEncoder().wrap(buffer, 0).sequence(77);
        try (EventPrinter printer = new EventPrinter(out, true)) {
            printer.onEvent(
                    9,
                    1,
                    JournalAcknowledgedDecoder.TEMPLATE_ID,
                    buffer,
                    0,
                    JournalAcknowledgedDecoder.BLOCK_LENGTH,
                    JournalAcknowledgedDecoder.SCHEMA_VERSION);
        }
        assertThat(lines().get(0).path("sequence").asLong()).isEqualTo(9);
        assertThat(lines().get(0).path("fields").path("sequence").asLong()).isEqualTo(77);
    }

    /** Prints three commands, of which the second spans both frames. */
    private void printTwoFrames(final boolean showsBoundaries) throws IOException {
        try (EventPrinter printer = new EventPrinter(out, showsBoundaries)) {
            for (int sequence = 1; sequence <= 4; sequence++) {
                printer.onEvent(sequence, 1, TradeDecoder.TEMPLATE_ID, buffer, 0, TradeDecoder.BLOCK_LENGTH, 0);
                if (sequence != 2) {
                    printer.onCommandEnd(sequence);
                }
                if (sequence % 2 == 0) {
                    printer.onFrameEnd(sequence, 0, 0);
                }
            }
        }
    }

    private List<JsonNode> lines() throws IOException {
        final List<JsonNode> lines = new ArrayList<>();
        for (final String line : out.toString(StandardCharsets.UTF_8).split("\n")) {
            lines.add(new ObjectMapper().readTree(line));
        }
        return lines;
    }
}
