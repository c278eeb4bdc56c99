package io.unidatum.exchange.node.clock;

import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.Eligibility;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares this member's system clock with the other members' clocks. The member may not lead while its clock is wrong
 * or unknown. The clocks are measured continuously, so that a failover need not wait for a measurement. Confined to the
 * thread of the consensus module, except for {@link #verdict()}.
 */
public final class ClockWatch implements Eligibility {
    private static final Logger LOGGER = LoggerFactory.getLogger(ClockWatch.class);
    private static final long STEP_NS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long PROBE_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(250);

    /** Spans several probes, so that the leader does not hand over when all clocks are changed together. */
    private static final long HAND_OVER_DELAY_NS = 4 * PROBE_INTERVAL_NS;

    private final int memberId;
    private final ClusterTime time;
    private final MemberClocks clocks;
    private final ClockProbe probe;
    private final long[] nextProbeNs;
    private volatile ClockVerdict verdict = ClockVerdict.UNKNOWN;
    private ClusterMember[] members;
    private boolean isLeading;
    private long nextStepNs;
    private long ineligibleSinceNs;

    public ClockWatch(final int memberId, final int memberCount, final ClusterTime time) {
        this.memberId = memberId;
        this.time = time;
        clocks = new MemberClocks(memberId, memberCount);
        probe = new ClockProbe(memberId);
        nextProbeNs = new long[memberCount];
        nextStepNs = time.timeNanos();
        Arrays.fill(nextProbeNs, nextStepNs);
    }

    /** The latest verdict. Thread safe. */
    public ClockVerdict verdict() {
        return verdict;
    }

    /**
     * Sends the probes that are due. Call once per duty cycle.
     *
     * @param nowNs the clock of timeouts.
     * @param isLeader whether this member leads, and its election is closed.
     * @return true if this member leads and should hand over.
     */
    public boolean step(final long nowNs, final ClusterMember[] allMembers, final boolean isLeader) {
        members = allMembers;
        isLeading = isLeader;
        if (nowNs < nextStepNs) {
            return false;
        }
        nextStepNs = nowNs + STEP_NS;
        for (int id = 0; id < nextProbeNs.length; id++) {
            if (id != memberId && nowNs >= nextProbeNs[id]) {
                ask(id);
            }
        }
        return !mayLead() && isLeader && nowNs - ineligibleSinceNs >= HAND_OVER_DELAY_NS;
    }

    @Override
    public boolean mayLead() {
        final long nowNs = time.timeNanos();
        final ClockVerdict latest = clocks.judge(nowNs, time.systemTimeNs(), exchangeTimeNs());
        if (latest != verdict) {
            onChange(latest, nowNs);
        }
        return latest.mayLead();
    }

    @Override
    public void onLeading() {
        time.beginTerm();
    }

    @Override
    public boolean onMessage(final DirectBuffer buffer, final int offset, final int length) {
        if (!probe.read(buffer, offset, length)) {
            return false;
        }
        final int peerId = probe.senderId();
        if (members == null || peerId < 0 || peerId >= members.length || peerId == memberId) {
            return true;
        }
        final long nowNs = time.timeNanos();
        if (probe.isAnswer()) {
            clocks.onAnswer(peerId, probe.sentNs(), nowNs, probe.systemTimeNs(), probe.exchangeTimeNs());
        } else {
            probe.answer(members[peerId].publication(), time.systemTimeNs(), exchangeTimeNs());
            if (!clocks.isKnown(peerId, nowNs)) {
                // That member has just started or returned, and an election may be waiting for its clock.
                nextProbeNs[peerId] = nowNs;
            }
        }
        return true;
    }

    private void ask(final int peerId) {
        final long nowNs = time.timeNanos();
        if (probe.ask(members[peerId].publication(), nowNs)) {
            nextProbeNs[peerId] = nowNs + PROBE_INTERVAL_NS;
        }
    }

    private long exchangeTimeNs() {
        return isLeading ? time.leaderTimeNs() : time.followerTimeNs();
    }

    private void onChange(final ClockVerdict latest, final long nowNs) {
        if (verdict.mayLead()) {
            ineligibleSinceNs = nowNs;
        }
        if (latest == ClockVerdict.WRONG) {
            LOGGER.warn(
                    "this node's clock disagrees with the others', so it does not lead: aheadOfExchangeMs={}",
                    TimeUnit.NANOSECONDS.toMillis(time.systemTimeNs() - exchangeTimeNs()));
        } else if (verdict == ClockVerdict.WRONG) {
            LOGGER.info("this node's clock is no longer found wrong: clock={}", latest);
        }
        verdict = latest;
    }
}
