package io.unidatum.exchange.node.clock;

import java.util.concurrent.TimeUnit;

/**
 * Judges a member's system clock by the other members' answers to its probes. Their times are kept relative to the
 * monotonic clock, so a step of the own system clock changes the verdict at once. All times are in ns. Does not
 * allocate. Not thread safe.
 */
final class MemberClocks {
    /** Clocks that differ by no more than this agree. */
    static final long TOLERANCE_NS = TimeUnit.SECONDS.toNanos(2);

    /**
     * A reading is wrong by at most half its round trip. Slower answers are ignored, so that a member that is paused or
     * overloaded is never taken for one with a wrong clock.
     */
    static final long MAX_ROUND_TRIP_NS = TOLERANCE_NS / 2;

    /** Outlasts a failover, so that a lost leader's clock still decides between two members that disagree. */
    static final long MAX_AGE_NS = TimeUnit.SECONDS.toNanos(5);

    private final int memberId;
    private final int majority;
    private final Reading[] readings;

    /** This member's clock when it was last found right. Unset once it has been found wrong. */
    private final Reading accepted = new Reading();

    MemberClocks(final int memberId, final int memberCount) {
        this.memberId = memberId;
        majority = memberCount / 2 + 1;
        readings = new Reading[memberCount];
        for (int id = 0; id < memberCount; id++) {
            readings[id] = new Reading();
        }
    }

    /**
     * Records another member's answer.
     *
     * @param sentNs when the probe was sent, by the monotonic clock.
     * @param nowNs the monotonic clock.
     * @param systemTimeNs that member's system clock.
     * @param exchangeTimeNs the exchange's time as far as that member knows.
     */
    void onAnswer(
            final int peerId, final long sentNs, final long nowNs, final long systemTimeNs, final long exchangeTimeNs) {
        final long roundTripNs = nowNs - sentNs;
        if (roundTripNs >= 0 && roundTripNs <= MAX_ROUND_TRIP_NS) {
            readings[peerId].set(sentNs + roundTripNs / 2, systemTimeNs, exchangeTimeNs);
        }
    }

    boolean isKnown(final int id, final long nowNs) {
        return readings[id].isSet && nowNs - readings[id].takenNs <= MAX_AGE_NS;
    }

    /** Judges this member's system clock. The parameters are its own counterparts of those of {@link #onAnswer}. */
    ClockVerdict judge(final long nowNs, final long systemTimeNs, final long exchangeTimeNs) {
        final Reading own = readings[memberId];
        own.set(nowNs, systemTimeNs, exchangeTimeNs);
        final ClockVerdict verdict = compare(own, nowNs);
        if (verdict.mayLead()) {
            accepted.set(nowNs, systemTimeNs, exchangeTimeNs);
        } else if (verdict == ClockVerdict.WRONG) {
            accepted.isSet = false;
        } else if (systemTimeNs > exchangeTimeNs && isUnchanged(own)) {
            // A member's view of the exchange's time falls behind while the log is idle or the member is slow. It also
            // does when a new leader executes entries from before the outage. So a clock that was accepted and has not
            // changed stays plausible.
            return ClockVerdict.PLAUSIBLE;
        }
        return verdict;
    }

    private boolean isUnchanged(final Reading own) {
        return accepted.isSet && Math.abs(own.systemOffsetNs - accepted.systemOffsetNs) <= TOLERANCE_NS;
    }

    private ClockVerdict compare(final Reading own, final long nowNs) {
        if (countAgreeing(own, nowNs) >= majority) {
            return ClockVerdict.CONFIRMED;
        }

        int known = 0;
        long exchangeOffsetNs = Long.MIN_VALUE;
        for (int id = 0; id < readings.length; id++) {
            if (isKnown(id, nowNs)) {
                if (countAgreeing(readings[id], nowNs) >= majority) {
                    return ClockVerdict.WRONG;
                }
                known++;
                // Members that have executed different parts of the log must still compare with the same time.
                exchangeOffsetNs = Math.max(exchangeOffsetNs, readings[id].exchangeOffsetNs);
            }
        }

        final long distanceNs = Math.abs(own.systemOffsetNs - exchangeOffsetNs);
        if (known < majority) {
            // Every majority then includes a member whose build reports no clock, and that member can lead instead.
            return distanceNs <= TOLERANCE_NS ? ClockVerdict.PLAUSIBLE : ClockVerdict.UNKNOWN;
        }
        // One member must lead. The margin keeps measurement errors from making each member defer to the other.
        return isAnyWithin(distanceNs - MAX_ROUND_TRIP_NS, exchangeOffsetNs, nowNs)
                ? ClockVerdict.WRONG
                : ClockVerdict.PLAUSIBLE;
    }

    private int countAgreeing(final Reading reading, final long nowNs) {
        int count = 0;
        for (int id = 0; id < readings.length; id++) {
            if (isKnown(id, nowNs) && Math.abs(readings[id].systemOffsetNs - reading.systemOffsetNs) <= TOLERANCE_NS) {
                count++;
            }
        }
        return count;
    }

    private boolean isAnyWithin(final long distanceNs, final long offsetNs, final long nowNs) {
        for (int id = 0; id < readings.length; id++) {
            if (isKnown(id, nowNs) && Math.abs(readings[id].systemOffsetNs - offsetNs) < distanceNs) {
                return true;
            }
        }
        return false;
    }

    /** One member's times, as offsets from this member's monotonic clock. */
    private static final class Reading {
        boolean isSet;
        long takenNs;
        long systemOffsetNs;
        long exchangeOffsetNs;

        void set(final long nowNs, final long systemTimeNs, final long exchangeTimeNs) {
            isSet = true;
            takenNs = nowNs;
            systemOffsetNs = systemTimeNs - nowNs;
            exchangeOffsetNs = exchangeTimeNs - nowNs;
        }
    }
}
