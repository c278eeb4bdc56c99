package io.unidatum.exchange.protocol;

import io.unidatum.exchange.sbe.common.CommandHeaderDecoder;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.order.AmendOrderDecoder;
import io.unidatum.exchange.sbe.order.BalancesQueryDecoder;
import io.unidatum.exchange.sbe.order.BatchDecoder;
import io.unidatum.exchange.sbe.order.CancelOrderDecoder;
import io.unidatum.exchange.sbe.order.ClusterTimeQueryDecoder;
import io.unidatum.exchange.sbe.order.FirmMassCancelDecoder;
import io.unidatum.exchange.sbe.order.KillSwitchDecoder;
import io.unidatum.exchange.sbe.order.MassCancelDecoder;
import io.unidatum.exchange.sbe.order.MassQuoteDecoder;
import io.unidatum.exchange.sbe.order.NewOcoDecoder;
import io.unidatum.exchange.sbe.order.NewOrderDecoder;
import io.unidatum.exchange.sbe.order.NewOrderListDecoder;
import io.unidatum.exchange.sbe.order.ReplaceOrderDecoder;
import io.unidatum.exchange.sbe.order.SetConnectionDecoder;
import io.unidatum.exchange.sbe.order.SetDeadManTimerDecoder;
import io.unidatum.exchange.sbe.order.SetFirmDeadManTimerDecoder;
import io.unidatum.exchange.sbe.order.SetMakerProtectionDecoder;
import io.unidatum.exchange.sbe.order.TestOrderDecoder;
import io.unidatum.exchange.sbe.order.TransferDecoder;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.function.UnaryOperator;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Which commands prove who sent them, and how: by the sender's Ed25519 signature of {@link #LENGTH} bytes behind the
 * message's block. The session that a command comes by is no proof, because anybody who reaches the ingress port can
 * name another's.
 *
 * <p>The signature is over {@link #signedBytes}. The request id and validUntil in them keep a copy from having a second
 * effect.
 */
public final class CommandProof {
    /** Bytes of a proof. */
    public static final int LENGTH = SessionChallenge.SIGNATURE_LENGTH;

    private static final byte[] DOMAIN = "io.unidatum.exchange command v1\n".getBytes(StandardCharsets.US_ASCII);

    /** What gateways send all the time for customers, and questions. Whatever is not named here needs a proof. */
    private static final long WITHOUT = 1L << ClusterTimeQueryDecoder.TEMPLATE_ID
            | 1L << BalancesQueryDecoder.TEMPLATE_ID
            | 1L << NewOrderDecoder.TEMPLATE_ID
            | 1L << CancelOrderDecoder.TEMPLATE_ID
            | 1L << AmendOrderDecoder.TEMPLATE_ID
            | 1L << NewOcoDecoder.TEMPLATE_ID
            | 1L << NewOrderListDecoder.TEMPLATE_ID
            | 1L << MassCancelDecoder.TEMPLATE_ID
            | 1L << ReplaceOrderDecoder.TEMPLATE_ID
            | 1L << TestOrderDecoder.TEMPLATE_ID
            | 1L << FirmMassCancelDecoder.TEMPLATE_ID
            | 1L << SetFirmDeadManTimerDecoder.TEMPLATE_ID
            | 1L << KillSwitchDecoder.TEMPLATE_ID
            | 1L << MassQuoteDecoder.TEMPLATE_ID
            | 1L << BatchDecoder.TEMPLATE_ID
            | 1L << TransferDecoder.TEMPLATE_ID
            | 1L << SetMakerProtectionDecoder.TEMPLATE_ID
            | 1L << SetConnectionDecoder.TEMPLATE_ID
            | 1L << SetDeadManTimerDecoder.TEMPLATE_ID;

    private static final int TEMPLATE_ID = MessageHeaderDecoder.templateIdEncodingOffset();
    private static final int ACCOUNT =
            MessageHeaderDecoder.ENCODED_LENGTH + CommandHeaderDecoder.accountEncodingOffset();

    private CommandProof() {}

    /**
     * Whether a command needs a proof, once encoding version 4 is on.
     *
     * @param account that it is for; 0 for none or, in a mass cancel, for all.
     */
    public static boolean isNeeded(final int templateId, final long account) {
        return templateId >= Long.SIZE
                || (WITHOUT >>> templateId & 1) == 0
                || templateId == MassCancelDecoder.TEMPLATE_ID && account == 0;
    }

    /**
     * Whether an encoded command needs a proof, once encoding version 4 is on.
     *
     * @param offset at which its message header begins; its command header follows.
     */
    public static boolean isNeeded(final DirectBuffer buffer, final int offset) {
        return isNeeded(
                buffer.getShort(offset + TEMPLATE_ID, ByteOrder.LITTLE_ENDIAN) & 0xffff,
                buffer.getLong(offset + ACCOUNT, ByteOrder.LITTLE_ENDIAN));
    }

    /**
     * Puts the proof behind a command.
     *
     * @param buffer that holds the command without a proof, and has room for {@link #LENGTH} bytes more.
     * @param length of it in bytes.
     * @return the new length.
     */
    public static int append(
            final MutableDirectBuffer buffer, final int offset, final int length, final UnaryOperator<byte[]> signer) {
        buffer.putBytes(offset + length, signer.apply(signedBytes(buffer, offset, length)));
        return length + LENGTH;
    }

    /**
     * The bytes under the signature: a fixed domain, so that it is good for nothing else, then the message.
     *
     * @param length of it in bytes without the proof.
     */
    public static byte[] signedBytes(final DirectBuffer buffer, final int offset, final int length) {
        final byte[] bytes = new byte[DOMAIN.length + length];
        System.arraycopy(DOMAIN, 0, bytes, 0, DOMAIN.length);
        buffer.getBytes(offset, bytes, DOMAIN.length, length);
        return bytes;
    }
}
