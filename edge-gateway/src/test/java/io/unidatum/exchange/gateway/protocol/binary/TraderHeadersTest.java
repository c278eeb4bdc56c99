package io.unidatum.exchange.gateway.protocol.binary;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.protocol.SimpleOpenFraming;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.common.MessageHeaderEncoder;
import io.unidatum.exchange.sbe.order.BatchEncoder;
import io.unidatum.exchange.sbe.order.CancelOrderEncoder;
import io.unidatum.exchange.sbe.order.MassQuoteEncoder;
import io.unidatum.exchange.sbe.session.NumberedEncoder;
import io.unidatum.exchange.sbe.session.RejectCode;
import io.unidatum.exchange.testing.Repository;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Compares the served {@code traders.xml} with what the port accepts, and with the codecs that the port uses. */
class TraderHeadersTest {
    private static final int ORDER_ENTRY = TraderHeaders.TEMPLATES_PER_SOURCE;
    private static final int FIRST_RESPONSE = 100;
    private static final Map<Integer, String> PACKAGES = Map.of(5, "session", 1, "order", 6, "publicdata");
    private static final Pattern MESSAGE = Pattern.compile("<sbe:message name=\"(\\w+)\" id=\"(\\d+)\"([^>]*)>");

    private static String schema;

    @BeforeAll
    static void readSchema() throws IOException {
        try (InputStream in =
                TraderHeadersTest.class.getResourceAsStream("/io/unidatum/exchange/docs/site/sbe/traders.xml")) {
            schema = new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void shouldTranslateEveryMessageToTheHeaderOfItsCodecAndBack() throws ReflectiveOperationException {
        assertThat(schema)
                .contains("id=\"%d\" version=\"%d\"".formatted(TraderHeaders.SCHEMA_ID, TraderHeaders.VERSION));
        for (final MatchResult message : messages(schema)) {
            final int blockLength = Integer.parseInt(message.group(3).replaceFirst(".*blockLength=\"(\\d+)\".*", "$1"));
            final byte[] frame = new byte[SimpleOpenFraming.HEADER_LENGTH + MessageHeaderEncoder.ENCODED_LENGTH];
            final UnsafeBuffer buffer = new UnsafeBuffer(frame);
            SimpleOpenFraming.put(buffer, 0, frame.length);
            traderHeader(buffer, SimpleOpenFraming.HEADER_LENGTH, Integer.parseInt(message.group(2)))
                    .blockLength(blockLength);
            final byte[] original = frame.clone();

            TraderHeaders.toSource(buffer, SimpleOpenFraming.HEADER_LENGTH, MessageHeaderEncoder.ENCODED_LENGTH);

            final MessageHeaderDecoder header =
                    new MessageHeaderDecoder().wrap(buffer, SimpleOpenFraming.HEADER_LENGTH);
            final Class<?> codec = Class.forName("io.unidatum.exchange.sbe.%s.%sDecoder"
                    .formatted(PACKAGES.get(header.schemaId()), message.group(1)));
            assertThat(header.templateId()).as(message.group(1)).isEqualTo(constant(codec, "TEMPLATE_ID"));
            assertThat(header.blockLength()).as(message.group(1)).isEqualTo(constant(codec, "BLOCK_LENGTH"));
            assertThat(header.version())
                    .as("a new version of a source needs a row in TraderHeaders and in schemas.md")
                    .isEqualTo(constant(codec, "SCHEMA_VERSION"));
            final Buffer twice = Buffer.buffer(frame).appendBytes(frame);
            TraderHeaders.fromSource(twice, 0);
            assertThat(twice).isEqualTo(Buffer.buffer(original).appendBytes(original));
        }
    }

    @Test
    void shouldListEveryMessageOfSessionsAndPublicData() throws IOException {
        for (final String name : List.of("session.xml", "public-data.xml")) {
            final String source = Files.readString(Repository.file("sbe-schemas/src/main/resources/sbe/" + name));

            assertThat(messages(schema).stream().map(message -> message.group(1)))
                    .as("the table of messages in schemas.md")
                    .containsAll(messages(source).stream()
                            .map(message -> message.group(1))
                            .toList());
        }
    }

    @Test
    void shouldListExactlyTheCommandsThatThePortTakes() {
        final List<Integer> listed = messages(schema).stream()
                .map(message -> Integer.parseInt(message.group(2)) - ORDER_ENTRY)
                .filter(templateId -> templateId > 0 && templateId < FIRST_RESPONSE)
                .toList();

        assertThat(IntStream.range(0, ORDER_ENTRY).filter(TraderHeadersTest::isAllowed))
                .as("the table of messages in schemas.md")
                .containsExactlyInAnyOrderElementsOf(listed);
    }

    @Test
    void shouldTranslateTheCommandsOfANumberedBatchAndStayWithinOneThatIsCutOff() {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[1_024]);
        final MessageHeaderEncoder header = new MessageHeaderEncoder();
        final List<Integer> offsets = new ArrayList<>(List.of(0));
        offsets.add(new NumberedEncoder().wrapAndApplyHeader(buffer, 0, header).limit());
        offsets.add(new BatchEncoder()
                .wrapAndApplyHeader(buffer, offsets.get(1), header)
                .count(2)
                .limit());
        final MassQuoteEncoder quote = new MassQuoteEncoder().wrapAndApplyHeader(buffer, offsets.get(2), header);
        quote.quotesCount(2).next().price(1).next().price(2);
        offsets.add(quote.limit());
        final int length = new CancelOrderEncoder()
                .wrapAndApplyHeader(buffer, offsets.get(3), header)
                .limit();
        final byte[] expected = Arrays.copyOf(buffer.byteArray(), length);
        traderHeader(buffer, offsets.get(0), NumberedEncoder.TEMPLATE_ID);
        traderHeader(buffer, offsets.get(1), ORDER_ENTRY + BatchEncoder.TEMPLATE_ID);
        traderHeader(buffer, offsets.get(2), ORDER_ENTRY + MassQuoteEncoder.TEMPLATE_ID);
        traderHeader(buffer, offsets.get(3), ORDER_ENTRY + CancelOrderEncoder.TEMPLATE_ID);

        for (int kept = length; kept >= 0; kept--) {
            final byte[] message = Arrays.copyOf(buffer.byteArray(), kept);
            TraderHeaders.toSource(new UnsafeBuffer(message), 0, kept);

            final int translated = Math.max(0, kept - MessageHeaderEncoder.ENCODED_LENGTH);
            assertThat(Arrays.copyOf(message, translated)).isEqualTo(Arrays.copyOf(expected, translated));
        }
    }

    @Test
    void shouldLeaveATemplateOutsideAllRangesForThePortToRefuse() {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[MessageHeaderEncoder.ENCODED_LENGTH]);
        traderHeader(buffer, 0, 3 * TraderHeaders.TEMPLATES_PER_SOURCE + 1);

        TraderHeaders.toSource(buffer, 0, buffer.capacity());

        assertThat(TraderHeaders.isOfTraderSchema(buffer, 0)).isTrue();
    }

    private static boolean isAllowed(final int templateId) {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[256]);
        final int length = new CancelOrderEncoder()
                .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
                .limit();
        new MessageHeaderEncoder().wrap(buffer, 0).templateId(templateId);
        return new CommandGate().inspect(buffer, 0, length) != RejectCode.COMMAND_NOT_ALLOWED;
    }

    private static MessageHeaderEncoder traderHeader(
            final UnsafeBuffer buffer, final int offset, final int templateId) {
        return new MessageHeaderEncoder()
                .wrap(buffer, offset)
                .templateId(templateId)
                .schemaId(TraderHeaders.SCHEMA_ID)
                .version(TraderHeaders.VERSION);
    }

    private static List<MatchResult> messages(final String xml) {
        final List<MatchResult> messages = MESSAGE.matcher(xml).results().toList();
        assertThat(messages).isNotEmpty();
        return messages;
    }

    private static int constant(final Class<?> codec, final String name) throws ReflectiveOperationException {
        return codec.getField(name).getInt(null);
    }
}
