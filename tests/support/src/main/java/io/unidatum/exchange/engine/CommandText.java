package io.unidatum.exchange.engine;

import io.unidatum.exchange.engine.model.ModelPacking;
import io.unidatum.exchange.protocol.GroupOutcomeReader;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.order.AcknowledgeJournalDecoder;
import io.unidatum.exchange.sbe.order.AdjustBalanceDecoder;
import io.unidatum.exchange.sbe.order.AmendOrderDecoder;
import io.unidatum.exchange.sbe.order.BalancesDecoder;
import io.unidatum.exchange.sbe.order.BalancesQueryDecoder;
import io.unidatum.exchange.sbe.order.BatchDecoder;
import io.unidatum.exchange.sbe.order.CancelOrderDecoder;
import io.unidatum.exchange.sbe.order.CommandGroupDecoder;
import io.unidatum.exchange.sbe.order.CommandOutcomeDecoder;
import io.unidatum.exchange.sbe.order.DepositDecoder;
import io.unidatum.exchange.sbe.order.EndWithdrawalDecoder;
import io.unidatum.exchange.sbe.order.FirmMassCancelDecoder;
import io.unidatum.exchange.sbe.order.GroupOutcomeDecoder;
import io.unidatum.exchange.sbe.order.KillSwitchDecoder;
import io.unidatum.exchange.sbe.order.MassCancelDecoder;
import io.unidatum.exchange.sbe.order.MassQuoteDecoder;
import io.unidatum.exchange.sbe.order.NewOcoDecoder;
import io.unidatum.exchange.sbe.order.NewOrderDecoder;
import io.unidatum.exchange.sbe.order.OpenSenderDecoder;
import io.unidatum.exchange.sbe.order.ReplaceOrderDecoder;
import io.unidatum.exchange.sbe.order.ReportJournalSpaceDecoder;
import io.unidatum.exchange.sbe.order.RequestWithdrawalDecoder;
import io.unidatum.exchange.sbe.order.SetAccountDecoder;
import io.unidatum.exchange.sbe.order.SetAccountLimitsDecoder;
import io.unidatum.exchange.sbe.order.SetCapacityDecoder;
import io.unidatum.exchange.sbe.order.SetConnectionDecoder;
import io.unidatum.exchange.sbe.order.SetConsumerDecoder;
import io.unidatum.exchange.sbe.order.SetDeadManTimerDecoder;
import io.unidatum.exchange.sbe.order.SetEncodingVersionDecoder;
import io.unidatum.exchange.sbe.order.SetFeeTierDecoder;
import io.unidatum.exchange.sbe.order.SetFirmDeadManTimerDecoder;
import io.unidatum.exchange.sbe.order.SetInstrumentRulesDecoder;
import io.unidatum.exchange.sbe.order.SetInstrumentStatusDecoder;
import io.unidatum.exchange.sbe.order.SetMakerProtectionDecoder;
import io.unidatum.exchange.sbe.order.SetMarketFeesDecoder;
import io.unidatum.exchange.sbe.order.SetRetentionDecoder;
import io.unidatum.exchange.sbe.order.SetSubAccountDecoder;
import io.unidatum.exchange.sbe.order.SetVolumeTierDecoder;
import io.unidatum.exchange.sbe.order.SetWithdrawalRulesDecoder;
import io.unidatum.exchange.sbe.order.TransferDecoder;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageDecoderFlyweight;

/** Formats commands and responses as readable text, omitting zero and absent fields. */
public final class CommandText {
    private static final Map<Integer, Supplier<MessageDecoderFlyweight>> DECODERS = new HashMap<>();

    static {
        final List<Supplier<MessageDecoderFlyweight>> all = List.of(
                NewOrderDecoder::new,
                CancelOrderDecoder::new,
                AmendOrderDecoder::new,
                NewOcoDecoder::new,
                MassCancelDecoder::new,
                FirmMassCancelDecoder::new,
                SetFirmDeadManTimerDecoder::new,
                ReplaceOrderDecoder::new,
                KillSwitchDecoder::new,
                MassQuoteDecoder::new,
                BatchDecoder::new,
                OpenSenderDecoder::new,
                CommandGroupDecoder::new,
                GroupOutcomeDecoder::new,
                SetConnectionDecoder::new,
                SetDeadManTimerDecoder::new,
                SetInstrumentStatusDecoder::new,
                SetAccountDecoder::new,
                SetFeeTierDecoder::new,
                DepositDecoder::new,
                AdjustBalanceDecoder::new,
                SetEncodingVersionDecoder::new,
                SetAccountLimitsDecoder::new,
                SetInstrumentRulesDecoder::new,
                RequestWithdrawalDecoder::new,
                SetWithdrawalRulesDecoder::new,
                EndWithdrawalDecoder::new,
                SetConsumerDecoder::new,
                AcknowledgeJournalDecoder::new,
                SetRetentionDecoder::new,
                SetCapacityDecoder::new,
                TransferDecoder::new,
                SetMakerProtectionDecoder::new,
                SetSubAccountDecoder::new,
                SetVolumeTierDecoder::new,
                SetMarketFeesDecoder::new,
                ReportJournalSpaceDecoder::new,
                BalancesQueryDecoder::new,
                BalancesDecoder::new,
                CommandOutcomeDecoder::new);
        all.forEach(decoder -> DECODERS.put(decoder.get().sbeTemplateId(), decoder));
    }

    private CommandText() {}

    /** Formats a sequence of concatenated messages. */
    static String of(final byte[] bytes) {
        final List<String> texts = new ArrayList<>();
        int at = 0;
        while (at + MessageHeaderDecoder.ENCODED_LENGTH <= bytes.length) {
            final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(new UnsafeBuffer(bytes), at);
            texts.add(message(bytes, at));
            final byte[] contents = unpacked(bytes);
            if (!Arrays.equals(contents, bytes)) {
                return texts.get(0) + ": " + of(contents);
            }
            final boolean hasGroup = header.templateId() == ReplaceOrderDecoder.TEMPLATE_ID
                    || header.templateId() == MassQuoteDecoder.TEMPLATE_ID
                    || header.templateId() == BalancesDecoder.TEMPLATE_ID;
            at = hasGroup ? bytes.length : at + MessageHeaderDecoder.ENCODED_LENGTH + header.blockLength();
        }
        return String.join(" + ", texts);
    }

    /** Returns the concatenated messages of a CommandGroup or GroupOutcome, and any other message as it is. */
    static byte[] unpacked(final byte[] bytes) {
        final UnsafeBuffer buffer = new UnsafeBuffer(bytes);
        final ByteArrayOutputStream all = new ByteArrayOutputStream();
        final GroupOutcomeReader response = new GroupOutcomeReader();
        if (response.wrap(buffer, 0, bytes.length)) {
            for (int i = 0; i < response.count(); i++) {
                all.writeBytes(response.outcome(i).buffer().byteArray());
            }
            return all.toByteArray();
        }
        if (!isCommandGroup(buffer)) {
            return bytes;
        }
        final CommandGroupDecoder group =
                new CommandGroupDecoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderDecoder());
        final List<ModelPacking.Message> messages =
                ModelPacking.unpack(Arrays.copyOfRange(bytes, group.limit(), bytes.length), group.count());
        if (messages != null) {
            messages.forEach(message -> all.writeBytes(message.bytes()));
        }
        return all.toByteArray();
    }

    private static boolean isCommandGroup(final UnsafeBuffer buffer) {
        if (buffer.capacity() < MessageHeaderDecoder.ENCODED_LENGTH + CommandGroupDecoder.BLOCK_LENGTH) {
            return false;
        }
        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(buffer, 0);
        return header.templateId() == CommandGroupDecoder.TEMPLATE_ID
                && header.schemaId() == CommandGroupDecoder.SCHEMA_ID
                && header.blockLength() == CommandGroupDecoder.BLOCK_LENGTH;
    }

    /** Returns a new decoder for a command template. */
    public static MessageDecoderFlyweight decoder(final int templateId) {
        return DECODERS.get(templateId).get();
    }

    /** Returns a coverage label for each response, naming its reject reason. */
    static List<String> outcomes(final byte[] responses) {
        final List<String> outcomes = new ArrayList<>();
        if (isBalances(responses)) {
            return List.of("balances");
        }
        final CommandOutcomeDecoder decoder = new CommandOutcomeDecoder();
        for (int at = 0; at < responses.length; at += decoder.encodedLength() + MessageHeaderDecoder.ENCODED_LENGTH) {
            decoder.wrapAndApplyHeader(new UnsafeBuffer(responses), at, new MessageHeaderDecoder());
            outcomes.add("answer " + decoder.rejectReason());
        }
        return outcomes;
    }

    private static boolean isBalances(final byte[] responses) {
        return responses.length > 0
                && new MessageHeaderDecoder()
                                .wrap(new UnsafeBuffer(responses), 0)
                                .templateId()
                        == BalancesDecoder.TEMPLATE_ID;
    }

    private static String message(final byte[] bytes, final int offset) {
        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(new UnsafeBuffer(bytes), offset);
        final Supplier<MessageDecoderFlyweight> decoder = DECODERS.get(header.templateId());
        final int block = offset + MessageHeaderDecoder.ENCODED_LENGTH;
        if (decoder == null || block + header.blockLength() > bytes.length) {
            return "template " + header.templateId() + ", " + bytes.length + " bytes";
        }
        return decoder.get()
                .wrap(new UnsafeBuffer(bytes), block, header.blockLength(), header.version())
                .toString()
                .replaceAll("\\(sbeTemplateId=[^)]*\\)+:", " ")
                .replaceAll("requestIdHigh=[^|]*\\|requestIdLow=([^|]*)\\|", "request $1 ")
                .replaceAll("\\|validUntil=[^|)]*", "")
                .replaceAll("\\b\\w+=(0|-9223372036854775808|-2147483648|NULL_VAL|\\{}|)(?=[|)]|$)", "")
                .replaceAll("\\|+", " ")
                .replaceAll(" +", " ")
                .replaceAll("header=\\((.*?) ?\\)", "$1");
    }
}
