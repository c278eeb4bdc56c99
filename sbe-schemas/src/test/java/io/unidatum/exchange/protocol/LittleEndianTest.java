package io.unidatum.exchange.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.sbe.common.MessageHeaderEncoder;
import java.nio.ByteOrder;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

class LittleEndianTest {
    private final byte[] bytes = new byte[40];
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[40]);

    @Test
    void shouldWriteNumbersAsABufferDoes() {
        LittleEndian.putLong(bytes, 1, 0x8123_4567_89ab_cdefL);
        LittleEndian.putInt(bytes, 11, 0x8fed_cba9);
        LittleEndian.putShort(bytes, 17, 0xfedc);
        LittleEndian.putByte(bytes, 39, 0xfe);

        buffer.putLong(1, 0x8123_4567_89ab_cdefL, ByteOrder.LITTLE_ENDIAN);
        buffer.putInt(11, 0x8fed_cba9, ByteOrder.LITTLE_ENDIAN);
        buffer.putShort(17, (short) 0xfedc, ByteOrder.LITTLE_ENDIAN);
        buffer.putByte(39, (byte) 0xfe);
        assertThat(bytes).isEqualTo(buffer.byteArray());
    }

    @Test
    void shouldMakeAHeaderAsAnEncoderDoes() {
        LittleEndian.putLong(bytes, 0, LittleEndian.header(0xfffe, 0xfedc, 0xabcd, 0x8123));

        new MessageHeaderEncoder()
                .wrap(buffer, 0)
                .blockLength(0xfffe)
                .templateId(0xfedc)
                .schemaId(0xabcd)
                .version(0x8123);
        assertThat(bytes).isEqualTo(buffer.byteArray());
    }
}
