package io.unidatum.exchange.gateway.spotapi;

import io.unidatum.exchange.gateway.auth.Caller;
import io.unidatum.exchange.gateway.orders.CommandOrigin;
import io.unidatum.exchange.gateway.orders.OrderEntry;
import io.unidatum.exchange.gateway.orders.OrderOnce;
import io.unidatum.exchange.gateway.orders.RequestId;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * One question, however it came.
 *
 * @param caller whom it acts for, null if that does not matter.
 * @param signedMs when the client signed it, ms since the epoch.
 * @param part 0 for its first command, above for those behind it.
 * @param isCounted whether the order that it places or changes has been counted.
 */
public record Request(
        Parameters parameters, Caller caller, long signedMs, int part, boolean isCounted, Consumer<RequestId> onCommand)
        implements OrderOnce.Request {
    /** A timestamp may be a second ahead, and the clocks of the exchange's machines differ a little. */
    private static final long CLOCK_SKEW_MS = 1_100;

    /** A question with one command at most, or the first one; signed is null if that does not matter. */
    public Request(final Parameters parameters, final Signatures.Signed signed, final Consumer<RequestId> onCommand) {
        this(
                parameters,
                signed == null ? null : signed.caller(),
                signed == null ? 0 : signed.timeMs(),
                0,
                false,
                onCommand);
    }

    /** The same with its order counted: once, however often the exchange itself tries to place it. */
    Request counted(final OrderEntry entry) {
        entry.reserve(caller);
        return new Request(parameters, caller, signedMs, part, true, onCommand);
    }

    /** As {@link #counted}, but beyond the rate limit each command decides, because a retry may still pass. */
    Request countedIfPossible(final OrderEntry entry) {
        return new Request(parameters, caller, signedMs, part, entry.tryReserve(caller), onCommand);
    }

    /** The same for its second command, which has a request id of its own. */
    Request second() {
        return new Request(parameters, caller, signedMs, 1, isCounted, onCommand);
    }

    /** Where its command comes from; the same signed request again has the same id. */
    CommandOrigin origin() {
        return origin(null);
    }

    @Override
    public CommandOrigin origin(final String key) {
        final RequestId whole = RequestId.of(caller, key);
        final RequestId id = part == 0 ? whole : whole.part(part);
        onCommand.accept(id);
        return new CommandOrigin(caller, id, 0, isCounted);
    }

    @Override
    public boolean isNewerThan(final long timeNs) {
        return !caller.isSigned() || signedMs > TimeUnit.NANOSECONDS.toMillis(timeNs) + CLOCK_SKEW_MS;
    }

    long account() {
        return caller.account();
    }
}
