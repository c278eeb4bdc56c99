package io.unidatum.exchange.gateway.core.orders;

import io.github.bucket4j.Bucket;
import io.unidatum.exchange.gateway.core.share.TokenBuckets;
import io.unidatum.exchange.gateway.core.view.ActiveAccounts;
import io.unidatum.exchange.sbe.common.ConnectionState;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.order.CancelWithdrawalDecoder;
import io.unidatum.exchange.sbe.order.OpenSenderDecoder;
import io.unidatum.exchange.sbe.order.SetConnectionDecoder;
import io.unidatum.exchange.sbe.order.SetDeadManTimerDecoder;
import io.unidatum.exchange.sbe.order.SetFirmDeadManTimerDecoder;
import java.nio.ByteOrder;
import java.util.function.LongUnaryOperator;
import java.util.function.UnaryOperator;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.NanoClock;

/**
 * The rate limits of the commands for which the order rate limit is too high, or does not apply. A firm shares each
 * among all its accounts and protocols at this gateway. Thread safe.
 */
final class CommandLimits {
    private static final int CONNECTION_STATE =
            MessageHeaderDecoder.ENCODED_LENGTH + SetConnectionDecoder.stateEncodingOffset();
    private static final long EVERYBODY = 0;

    private final LongUnaryOperator firmOf;
    /** Every node verifies the signature of a withdrawal, even of a rejected one, which costs as much as 500 orders. */
    private final Allowance withdrawals;

    private final Allowance withdrawalsOfAll;
    /** A cancel is signed too. Its limits are separate, so that new withdrawals cannot use them up. */
    private final Allowance withdrawalCancels;

    private final Allowance withdrawalCancelsOfAll;
    private final Allowance senders;
    /** Each change of a dead-man timer or a connection adds a row to the audit trail. */
    private final Allowance timers;

    private final Allowance connections;

    CommandLimits(final LongUnaryOperator firmOf, final NanoClock clock) {
        this.firmOf = firmOf;
        withdrawals = new Allowance(10, 100, clock);
        withdrawalsOfAll = new Allowance(100, 500, clock);
        withdrawalCancels = new Allowance(10, 100, clock);
        withdrawalCancelsOfAll = new Allowance(100, 500, clock);
        senders = new Allowance(100, 500, clock);
        timers = new Allowance(1_000, 5_000, clock);
        // The burst lets a gateway reopen all connections of a firm at once after it has lost its cluster session.
        connections = new Allowance(200, 2_000, clock);
    }

    boolean tryAdmitWithdrawal(final long account) {
        return withdrawals.tryTake(firmOf.applyAsLong(account)) && withdrawalsOfAll.tryTake(EVERYBODY);
    }

    /**
     * Charges any other command to its limit, if it has one, or returns false if that is used up.
     *
     * @param offset the start of the message header of a complete command.
     */
    boolean tryAdmit(final long account, final DirectBuffer command, final int offset) {
        final int at = offset + MessageHeaderDecoder.templateIdEncodingOffset();
        return switch (command.getShort(at, ByteOrder.LITTLE_ENDIAN)) {
            case CancelWithdrawalDecoder.TEMPLATE_ID ->
                withdrawalCancels.tryTake(firmOf.applyAsLong(account)) && withdrawalCancelsOfAll.tryTake(EVERYBODY);
            case OpenSenderDecoder.TEMPLATE_ID -> senders.tryTake(firmOf.applyAsLong(account));
            case SetDeadManTimerDecoder.TEMPLATE_ID, SetFirmDeadManTimerDecoder.TEMPLATE_ID ->
                timers.tryTake(firmOf.applyAsLong(account));
            // Closing a connection cancels orders. It needs no limit, because each opening has been charged.
            case SetConnectionDecoder.TEMPLATE_ID ->
                command.getByte(offset + CONNECTION_STATE) != ConnectionState.OPEN.value()
                        || connections.tryTake(firmOf.applyAsLong(account));
            default -> true;
        };
    }

    /** A token bucket for each owner that has been active recently. */
    private static final class Allowance {
        private final ActiveAccounts<Bucket> buckets;
        private final UnaryOperator<Bucket> orNew;

        Allowance(final int perSecond, final int burst, final NanoClock clock) {
            buckets = new ActiveAccounts<>(bucket -> bucket.getAvailableTokens() >= burst);
            orNew = known -> known != null ? known : TokenBuckets.of(perSecond, burst, clock);
        }

        boolean tryTake(final long owner) {
            return buckets.update(owner, orNew).tryConsume(1);
        }
    }
}
