package io.unidatum.exchange.engine.model;

import io.unidatum.exchange.protocol.Capacity;
import io.unidatum.exchange.protocol.CommandProof;
import io.unidatum.exchange.protocol.Resource;
import io.unidatum.exchange.sbe.common.Role;
import io.unidatum.exchange.sbe.order.CancelOrderDecoder;
import io.unidatum.exchange.sbe.order.CancelWithdrawalDecoder;
import io.unidatum.exchange.sbe.order.FirmMassCancelDecoder;
import io.unidatum.exchange.sbe.order.KillSwitchDecoder;
import io.unidatum.exchange.sbe.order.MassCancelDecoder;
import io.unidatum.exchange.sbe.order.MassQuoteDecoder;
import io.unidatum.exchange.sbe.order.OpenSenderDecoder;
import io.unidatum.exchange.sbe.order.RequestWithdrawalDecoder;
import io.unidatum.exchange.sbe.order.SetConnectionDecoder;
import io.unidatum.exchange.sbe.order.SetDeadManTimerDecoder;
import io.unidatum.exchange.sbe.order.SetFirmDeadManTimerDecoder;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** Stores the outcomes of requests, for retries. */
final class ModelRequests {
    /** The granularity of expiry in ns. */
    private static final long TICK = 1 << 20;

    /** The length in ns of the slices in which firms are paced. */
    private static final long SLICE = 1 << 27;

    private static final Set<Integer> PROTECTIVE = Set.of(
            CancelOrderDecoder.TEMPLATE_ID,
            MassCancelDecoder.TEMPLATE_ID,
            FirmMassCancelDecoder.TEMPLATE_ID,
            KillSwitchDecoder.TEMPLATE_ID,
            CancelWithdrawalDecoder.TEMPLATE_ID,
            SetConnectionDecoder.TEMPLATE_ID,
            OpenSenderDecoder.TEMPLATE_ID,
            SetDeadManTimerDecoder.TEMPLATE_ID,
            SetFirmDeadManTimerDecoder.TEMPLATE_ID);

    private static final Set<Integer> CANCELS = Set.of(
            CancelOrderDecoder.TEMPLATE_ID,
            MassCancelDecoder.TEMPLATE_ID,
            FirmMassCancelDecoder.TEMPLATE_ID,
            KillSwitchDecoder.TEMPLATE_ID);

    record Id(long high, long low) {}

    /**
     * The capacity that a stored request uses: the given firm's share of the reserve, or unreserved capacity if the
     * firm is null.
     */
    record Room(ModelAccount firm) {}

    static final class Remembered {
        final byte[] content;
        final ModelOutcome outcome;
        final Room room;
        final long time;
        long validUntil;

        Remembered(
                final byte[] content,
                final ModelOutcome outcome,
                final long time,
                final long validUntil,
                final Room room) {
            this.room = room;
            this.time = time;
            this.content = content;
            this.outcome = outcome;
            this.validUntil = validUntil;
        }

        boolean isSame(final ModelCommand command) {
            return Arrays.equals(content, command.content());
        }
    }

    private final Map<Id, Remembered> requests = new LinkedHashMap<>();

    void forget(final long now) {
        requests.values().removeIf(r -> r.validUntil / TICK < now / TICK);
    }

    void prolong(final long gap) {
        requests.values().forEach(r -> r.validUntil += gap / TICK * TICK);
    }

    Remembered find(final ModelCommand command) {
        return requests.get(new Id(command.requestIdHigh, command.requestIdLow));
    }

    static boolean isProtective(final ModelCommand command) {
        return PROTECTIVE.contains(command.templateId)
                || command.templateId == MassQuoteDecoder.TEMPLATE_ID
                        && command.read(new MassQuoteDecoder()).quotes().count() == 0;
    }

    static boolean isCancel(final ModelCommand command) {
        return CANCELS.contains(command.templateId)
                || command.templateId == MassQuoteDecoder.TEMPLATE_ID && isProtective(command);
    }

    /** The time until which a request is remembered. */
    long rememberUntil(final ModelCommand command, final long now, final Capacity limits) {
        if (command.hasWindow()) {
            return Math.max(now, command.deadline()) + 25 * ModelState.SECOND;
        }
        if (command.role == Role.GATEWAY && isCancel(command) && command.validUntil > 0) {
            final boolean isKept = command.templateId != CancelOrderDecoder.TEMPLATE_ID
                    || command.read(new CancelOrderDecoder()).orderId() == 0 && size() < limits.requests() / 4;
            return command.validUntil + (isKept ? 25 * ModelState.SECOND : 0);
        }
        final boolean isDoubled = command.role == Role.GATEWAY
                && !isProtective(command)
                && command.validUntil >= now
                && size() < limits.requests() / 4;
        return isDoubled ? now + 2 * (command.validUntil - now) : command.validUntil;
    }

    /** Returns the capacity in which to store a request, or null if none is available. */
    Room roomFor(final ModelCommand command, final ModelAccount firm, final Capacity limits, final ModelState state) {
        final long unreserved = limits.requests() - limits.reserve(Resource.REQUESTS);
        final long commonSize = limits.requests() / 2;
        final long headroom = isProtective(command) ? limits.requests() / 4 : 0;
        final Room common = new Room(null);
        if (count(common) < commonSize + headroom
                || command.templateId == RequestWithdrawalDecoder.TEMPLATE_ID
                || command.role != Role.GATEWAY && CommandProof.isNeeded(command.templateId, command.account)) {
            return common;
        }
        final Room own = new Room(firm);
        final long used = commonSize + size() - count(common);
        final boolean fitsShared = state.encodingVersion < 14
                ? count(own) < unreserved - used
                : isWithinPace(unreserved - commonSize, unreserved - used, count(own), state.time);
        final boolean fits = fitsShared || used < limits.requests() && count(own) < limits.share(Resource.REQUESTS);
        return firm != null && fits ? own : null;
    }

    private boolean isWithinPace(final long shared, final long free, final long held, final long now) {
        final long inSlice = requests.values().stream()
                .filter(r -> r.room.firm() != null && r.time / SLICE == now / SLICE)
                .count();
        return free > 0 && 128 * inSlice < free * (shared - 2 * held) / shared;
    }

    private long count(final Room room) {
        return requests.values().stream().filter(r -> r.room.equals(room)).count();
    }

    void remember(
            final ModelCommand command, final ModelOutcome outcome, final long now, final long until, final Room room) {
        requests.put(
                new Id(command.requestIdHigh, command.requestIdLow),
                new Remembered(command.content(), outcome, now, until, room));
    }

    int size() {
        return requests.size();
    }
}
