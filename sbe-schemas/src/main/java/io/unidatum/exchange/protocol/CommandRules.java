package io.unidatum.exchange.protocol;

import io.unidatum.exchange.sbe.order.AmendOrderDecoder;
import io.unidatum.exchange.sbe.order.CancelOrderDecoder;
import io.unidatum.exchange.sbe.order.MassQuoteDecoder;
import io.unidatum.exchange.sbe.order.NewOcoDecoder;
import io.unidatum.exchange.sbe.order.NewOrderDecoder;
import io.unidatum.exchange.sbe.order.NewOrderListDecoder;
import io.unidatum.exchange.sbe.order.ReplaceOrderDecoder;

/** How long commands may be, and which may stand in a batch. The state machine and everybody in front of it agree. */
public final class CommandRules {
    /** Longest command in bytes, its SBE message header included: a full mass quote. */
    public static final int MAX_LENGTH = 2048;

    /** Longest command without a group: what may stand in a batch. */
    public static final int MAX_FIXED_LENGTH = 256;

    /** Most commands of one batch. */
    public static final int MAX_BATCH_COMMANDS = 64;

    /** Most levels of one mass quote. */
    public static final int MAX_QUOTES = 64;

    private CommandRules() {}

    /** Whether a command may stand in a batch, by its template id. */
    public static boolean mayBeInBatch(final int templateId) {
        return switch (templateId) {
            case NewOrderDecoder.TEMPLATE_ID,
                    CancelOrderDecoder.TEMPLATE_ID,
                    AmendOrderDecoder.TEMPLATE_ID,
                    NewOcoDecoder.TEMPLATE_ID -> true;
            default -> false;
        };
    }

    /** Whether a command places or changes orders, which limits per second count, by its template id. */
    public static boolean isOrder(final int templateId) {
        return switch (templateId) {
            case NewOrderDecoder.TEMPLATE_ID,
                    AmendOrderDecoder.TEMPLATE_ID,
                    NewOcoDecoder.TEMPLATE_ID,
                    NewOrderListDecoder.TEMPLATE_ID,
                    ReplaceOrderDecoder.TEMPLATE_ID,
                    MassQuoteDecoder.TEMPLATE_ID -> true;
            default -> false;
        };
    }

    /** Whether a command may stand in a TestOrder, by its template id. */
    public static boolean mayBeTested(final int templateId) {
        return templateId == NewOrderDecoder.TEMPLATE_ID
                || templateId == NewOrderListDecoder.TEMPLATE_ID
                || templateId == ReplaceOrderDecoder.TEMPLATE_ID;
    }
}
