package io.unidatum.exchange.protocol;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.order.CommandGroupEncoder;
import io.unidatum.exchange.sbe.order.SetApiKeyEncoder;
import java.lang.reflect.Method;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;
import org.junit.jupiter.api.Test;

/** Writes commands byte by byte, without any codec, so that the expected bytes do not depend on the encoder. */
class CommandEncoderTest {
    private static final int OFFSET = 3;
    private static final int FIRST_ANSWER = 100;
    private static final int HEADER_LENGTH = 8 + 48;

    /** The released block lengths of the commands that have gained a long form, by template id. */
    private static final Map<Integer, Integer> SHORT_BLOCKS =
            Map.of(20, 130, 30, 58, 31, 104, 36, 135, 38, 98, 39, 122, 45, 161);

    private final byte[] bytes = new byte[1024];
    private final CommandEncoder commands = new CommandEncoder(new UnsafeBuffer(bytes), OFFSET)
            .requestId(1, 2)
            .account(3)
            .actor(4)
            .connectionId(5)
            .validUntil(6);

    @Test
    void shouldEncodeACancelIntoADirtyBuffer() {
        Arrays.fill(bytes, (byte) 0x55);
        commands.cancelOrder().clientOrderId("mine");
        final ByteBuffer expected = message(92, 11);
        expected.putLong(0).put("mine".getBytes(StandardCharsets.US_ASCII));
        assertEncoded(expected);
    }

    @Test
    void shouldEncodeAQuoteWithItsLevels() {
        commands.massQuote()
                .instrumentId(7)
                .quotesCount(1)
                .next()
                .price(8)
                .quantity(9)
                .side(Side.SELL);
        final ByteBuffer expected = message(55, 16);
        expected.putInt(7).putShort((short) 0).put((byte) 255);
        expected.putShort((short) 17).putShort((short) 1).putLong(8).putLong(9).put((byte) 2);
        assertEncoded(expected);
    }

    @Test
    void shouldBeginEveryCommandOfTheSchemaWithItsHeader() throws Exception {
        final Map<Integer, String> missing = SchemaMessages.of("order-entry.xml");
        // A group has no command header, and CommandGroupWriter encodes it.
        missing.keySet().removeIf(id -> id >= FIRST_ANSWER || id == CommandGroupEncoder.TEMPLATE_ID);
        for (final Method method : CommandEncoder.class.getMethods()) {
            if (MessageEncoderFlyweight.class.isAssignableFrom(method.getReturnType())) {
                final MessageEncoderFlyweight command = (MessageEncoderFlyweight) method.invoke(commands);
                final boolean isLong = method.getName().matches(".*With[A-Z].*");
                final int blockLength = isLong
                        ? command.sbeBlockLength()
                        : SHORT_BLOCKS.getOrDefault(command.sbeTemplateId(), command.sbeBlockLength());
                final ByteBuffer expected = message(blockLength, command.sbeTemplateId());
                if (isLong) {
                    expected.putShort(6, (short) (command instanceof SetApiKeyEncoder ? 11 : 10));
                }
                final byte[] header = Arrays.copyOfRange(bytes, OFFSET, OFFSET + HEADER_LENGTH);
                assertArrayEquals(Arrays.copyOf(expected.array(), HEADER_LENGTH), header, method.getName());
                assertEquals(
                        method.getName().replaceFirst("With[A-Z].*", "") + "Encoder",
                        lowerCaseFirst(command.getClass().getSimpleName()));
                assertEquals(8 + blockLength, commands.length(), method.getName());
                missing.remove(command.sbeTemplateId());
            }
        }
        assertEquals(Map.of(), missing);
    }

    private static String lowerCaseFirst(final String name) {
        return Character.toLowerCase(name.charAt(0)) + name.substring(1);
    }

    private static ByteBuffer message(final int blockLength, final int templateId) {
        final ByteBuffer message = ByteBuffer.allocate(512).order(ByteOrder.LITTLE_ENDIAN);
        message.putShort((short) blockLength)
                .putShort((short) templateId)
                .putShort((short) 1)
                .putShort((short)
                        switch (templateId) {
                            case 21, 50 -> 5;
                            case 22, 23, 24, 51, 52 -> 6;
                            case 25, 26, 27, 28 -> 7;
                            case 38, 53 -> 8;
                            case 5 -> 9;
                            case 54, 55, 56, 57, 58 -> 10;
                            case 29, 59, 60, 61 -> 11;
                            default -> 4;
                        });
        for (long field = 1; field <= 6; field++) {
            message.putLong(field);
        }
        return message;
    }

    private void assertEncoded(final ByteBuffer expected) {
        final byte[] message = Arrays.copyOfRange(bytes, OFFSET, OFFSET + commands.length());
        assertArrayEquals(Arrays.copyOf(expected.array(), message.length), message);
    }
}
