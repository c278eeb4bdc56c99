package io.unidatum.exchange.protocol;

import io.unidatum.exchange.sbe.common.GroupSizeEncodingDecoder;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.order.CancelOrderDecoder;
import io.unidatum.exchange.sbe.order.CancelWithdrawalDecoder;
import io.unidatum.exchange.sbe.order.FirmMassCancelDecoder;
import io.unidatum.exchange.sbe.order.KillSwitchDecoder;
import io.unidatum.exchange.sbe.order.MassCancelDecoder;
import io.unidatum.exchange.sbe.order.MassQuoteDecoder;
import io.unidatum.exchange.sbe.order.OpenSenderDecoder;
import io.unidatum.exchange.sbe.order.SetConnectionDecoder;
import io.unidatum.exchange.sbe.order.SetDeadManTimerDecoder;
import io.unidatum.exchange.sbe.order.SetFirmDeadManTimerDecoder;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;

/**
 * Says which commands reduce risk, for gateways and clients alike. These commands pass the rate limits and full windows
 * that refuse all others, and have a bound of their own.
 *
 * <p>They are cancels, mass cancels, mass quotes without levels, kill switches, dead-man timers and cancels of
 * withdrawals. The commands that open or end a connection or a sender count too: a client needs them before it can
 * cancel, and cancel on disconnect consists of them.
 */
public final class RiskReduction {
    private RiskReduction() {}

    /**
     * Whether a command reduces risk. A batch does not; it reduces risk if this holds for each of its commands. Does
     * not allocate.
     *
     * @param offset the start of the message header of a complete command.
     */
    public static boolean appliesTo(final DirectBuffer command, final int offset) {
        return switch (unsigned(command, offset + MessageHeaderDecoder.templateIdEncodingOffset())) {
            case CancelOrderDecoder.TEMPLATE_ID,
                    MassCancelDecoder.TEMPLATE_ID,
                    FirmMassCancelDecoder.TEMPLATE_ID,
                    KillSwitchDecoder.TEMPLATE_ID,
                    SetDeadManTimerDecoder.TEMPLATE_ID,
                    SetFirmDeadManTimerDecoder.TEMPLATE_ID,
                    CancelWithdrawalDecoder.TEMPLATE_ID,
                    SetConnectionDecoder.TEMPLATE_ID,
                    OpenSenderDecoder.TEMPLATE_ID -> true;
            case MassQuoteDecoder.TEMPLATE_ID -> hasNoLevels(command, offset);
            default -> false;
        };
    }

    /**
     * Whether a command cancels orders, and so is executed even after its deadline. Most other commands that reduce
     * risk set a timer or a connection's state, and could undo a newer command if they were late. Does not allocate.
     *
     * @param offset the start of the message header of a complete command.
     */
    public static boolean isCancel(final DirectBuffer command, final int offset) {
        return switch (unsigned(command, offset + MessageHeaderDecoder.templateIdEncodingOffset())) {
            case CancelOrderDecoder.TEMPLATE_ID,
                    MassCancelDecoder.TEMPLATE_ID,
                    FirmMassCancelDecoder.TEMPLATE_ID,
                    KillSwitchDecoder.TEMPLATE_ID -> true;
            case MassQuoteDecoder.TEMPLATE_ID -> hasNoLevels(command, offset);
            default -> false;
        };
    }

    private static boolean hasNoLevels(final DirectBuffer quote, final int offset) {
        final int blockLength = unsigned(quote, offset + MessageHeaderDecoder.blockLengthEncodingOffset());
        final int group = offset + MessageHeaderDecoder.ENCODED_LENGTH + blockLength;
        return unsigned(quote, group + GroupSizeEncodingDecoder.numInGroupEncodingOffset()) == 0;
    }

    private static int unsigned(final DirectBuffer buffer, final int index) {
        return buffer.getShort(index, ByteOrder.LITTLE_ENDIAN) & 0xffff;
    }
}
