package io.unidatum.exchange.protocol;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.common.MessageHeaderEncoder;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;
import io.unidatum.exchange.sbe.order.NewOrderEncoder;
import io.unidatum.exchange.sbe.session.ChallengeEncoder;
import io.unidatum.exchange.sbe.session.LogonEncoder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** Checks that the example bytes in docs/developers/binary-api.md match the encoders' output. */
class BinaryExampleTest {
    private static final int MESSAGE = SimpleOpenFraming.HEADER_LENGTH;
    private static final int BLOCK = MESSAGE + MessageHeaderEncoder.ENCODED_LENGTH;
    private static final int BYTES_PER_LINE = 32;

    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[512]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();

    @Test
    void shouldShowAChallenge() throws IOException {
        final ChallengeEncoder challenge = new ChallengeEncoder()
                .wrapAndApplyHeader(buffer, MESSAGE, header)
                .time(1_795_000_000_000_000_000L)
                .logonTimeoutMs(5_000)
                .protocolVersion(1);
        buffer.putBytes(BLOCK + ChallengeEncoder.serverNonceEncodingOffset(), row(0x20));
        assertDocumented(challenge.encodedLength());
    }

    @Test
    void shouldShowALogonAndItsSignature() throws IOException {
        final LogonEncoder logon = new LogonEncoder()
                .wrapAndApplyHeader(buffer, MESSAGE, header)
                .apiKeyId(4711)
                .account(0)
                .eventsAfter(0)
                .connectionId(0)
                .gracePeriodNs(2_000_000_000L)
                .heartbeatIntervalMs(1_000)
                .cancelOnDisconnect(BooleanType.TRUE);
        buffer.putBytes(BLOCK + LogonEncoder.clientNonceEncodingOffset(), row(0x40));
        buffer.putBytes(
                BLOCK + LogonEncoder.signatureEncodingOffset(),
                SessionSignature.ofLogon(row(0x00), row(0x20), buffer, BLOCK));
        assertDocumented(logon.encodedLength());
    }

    @Test
    void shouldShowANewOrder() throws IOException {
        final NewOrderEncoder order = new CommandEncoder(buffer, MESSAGE)
                .requestId(0x0102030405060708L, 0x1112131415161718L)
                .validUntil(1_795_000_005_000_000_000L)
                .newOrder();
        order.instrumentId(1)
                .side(Side.BUY)
                .orderType(OrderType.LIMIT)
                .timeInForce(TimeInForce.GTC)
                .price(10_050_000_000L)
                .quantity(200_000_000L)
                .clientOrderId("mm-1")
                .flags()
                .postOnly(true);
        assertDocumented(order.encodedLength());
    }

    private void assertDocumented(final int encodedLength) throws IOException {
        final int length = BLOCK + encodedLength;
        SimpleOpenFraming.put(buffer, 0, length);
        final StringBuilder text = new StringBuilder();
        for (int i = 0; i < length; i++) {
            text.append(i % BYTES_PER_LINE == 0 ? "\n" : i % 8 == 0 ? "  " : " ");
            text.append(String.format("%02x", buffer.getByte(i)));
        }
        assertTrue(
                Files.readString(Path.of("../docs/developers/binary-api.md"))
                        .replaceAll("(?m)^[> ] ", "")
                        .contains(text + "\n"),
                () -> "docs/developers/binary-api.md must show:" + text);
    }

    private static byte[] row(final int first) {
        final byte[] bytes = new byte[SessionSignature.LENGTH];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = (byte) (first + i);
        }
        return bytes;
    }
}
