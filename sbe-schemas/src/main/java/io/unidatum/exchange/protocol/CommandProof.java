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
import io.unidatum.exchange.sbe.order.OpenSenderDecoder;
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
 * Defines which commands need proof of their sender. The proof is an Ed25519 signature of {@link #LENGTH} bytes
 * appended to the message's block. The cluster session is not sufficient, because any client that can reach the ingress
 * port can spoof a session id.
 *
 * <p>The signature covers {@link #signedBytes}, which include the request id and validUntil and so prevent replay.
 */
public final class CommandProof {
    /** Length of a proof in bytes. */
    public static final int LENGTH = SessionChallenge.SIGNATURE_LENGTH;

    private static final byte[] DOMAIN = "io.unidatum.exchange command v1\n".getBytes(StandardCharsets.US_ASCII);

    /** Bit set of the templates that need no proof: queries and frequent customer commands. */
    private static final long EXEMPT_TEMPLATES = 1L << ClusterTimeQueryDecoder.TEMPLATE_ID
            | 1L << BalancesQueryDecoder.TEMPLATE_ID
            | 1L << OpenSenderDecoder.TEMPLATE_ID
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
     * Whether a command needs a proof, once encoding version 4 is active.
     *
     * @param account the command's account; 0 for none or, in a mass cancel, for all.
     */
    public static boolean isNeeded(final int templateId, final long account) {
        return templateId >= Long.SIZE
                || (EXEMPT_TEMPLATES >>> templateId & 1) == 0
                || templateId == MassCancelDecoder.TEMPLATE_ID && account == 0;
    }

    /**
     * Whether an encoded command needs a proof, once encoding version 4 is active.
     *
     * @param offset at which its message header begins; its command header follows.
     */
    public static boolean isNeeded(final DirectBuffer buffer, final int offset) {
        return isNeeded(
                buffer.getShort(offset + TEMPLATE_ID, ByteOrder.LITTLE_ENDIAN) & 0xffff,
                buffer.getLong(offset + ACCOUNT, ByteOrder.LITTLE_ENDIAN));
    }

    /**
     * Signs a command and appends the proof.
     *
     * @param buffer holds the unsigned command and has room for {@link #LENGTH} more bytes.
     * @param length of the unsigned command in bytes.
     * @return the new length.
     */
    public static int append(
            final MutableDirectBuffer buffer, final int offset, final int length, final UnaryOperator<byte[]> signer) {
        buffer.putBytes(offset + length, signer.apply(signedBytes(buffer, offset, length)));
        return length + LENGTH;
    }

    /**
     * Returns the bytes to sign: a domain separation prefix followed by the message.
     *
     * @param length of the message in bytes, without the proof.
     */
    public static byte[] signedBytes(final DirectBuffer buffer, final int offset, final int length) {
        final byte[] bytes = new byte[DOMAIN.length + length];
        System.arraycopy(DOMAIN, 0, bytes, 0, DOMAIN.length);
        buffer.getBytes(offset, bytes, DOMAIN.length, length);
        return bytes;
    }
}
