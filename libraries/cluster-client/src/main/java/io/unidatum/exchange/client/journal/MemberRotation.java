package io.unidatum.exchange.client.journal;

import io.unidatum.exchange.protocol.MemberEndpoints;
import java.util.Arrays;
import java.util.List;

/**
 * Chooses the next member to read from. Among the members that no feed is using, it picks the one that failed least
 * recently, so that a dead member is retried last. Single-threaded.
 */
final class MemberRotation {
    private final List<MemberEndpoints> members;
    private final String[] problems;
    private final boolean[] isTrimmed;

    /** The members that have been tried in vain since a feed last began or ceased to follow. */
    private final boolean[] isTried;

    private final long[] failures;
    private final long minRetryNs;
    private final long maxRetryNs;
    private long failureCount;
    private long retryNs;

    MemberRotation(final List<MemberEndpoints> members, final long minRetryNs, final long maxRetryNs) {
        this.members = members;
        this.minRetryNs = minRetryNs;
        this.maxRetryNs = maxRetryNs;
        this.retryNs = minRetryNs;
        this.problems = new String[members.size()];
        this.isTrimmed = new boolean[members.size()];
        this.isTried = new boolean[members.size()];
        this.failures = new long[members.size()];
    }

    MemberEndpoints next(final MemberFeed[] inUse) {
        int best = -1;
        for (int i = 0; i < members.size(); i++) {
            if (!isUsed(members.get(i), inUse) && (best < 0 || failures[i] < failures[best])) {
                best = i;
            }
        }
        return members.get(best);
    }

    void onFollowing(final MemberEndpoints member) {
        final int index = members.indexOf(member);
        problems[index] = null;
        isTrimmed[index] = false;
        Arrays.fill(isTried, false);
        retryNs = minRetryNs;
    }

    /** Records a failure, and returns whether the problem differs from the member's previous one. */
    boolean onLost(
            final MemberEndpoints member, final String problem, final boolean trimmed, final boolean wasFollowing) {
        final int index = members.indexOf(member);
        final boolean isNew = !problem.equals(problems[index]);
        failures[index] = ++failureCount;
        problems[index] = problem;
        isTrimmed[index] = trimmed;
        if (wasFollowing) {
            // The reader has advanced, so a member that was trimmed past its earlier position may serve it now.
            Arrays.fill(isTried, false);
        } else {
            isTried[index] = true;
            retryNs = Math.min(2 * retryNs, maxRetryNs);
        }
        return isNew;
    }

    long retryDelayNs() {
        return retryNs;
    }

    boolean areAllTrimmed() {
        for (final boolean trimmed : isTrimmed) {
            if (!trimmed) {
                return false;
            }
        }
        return true;
    }

    /** Whether every member has been tried in vain, and at least one of them because it is trimmed. */
    boolean areAllAvailableTrimmed() {
        boolean isAnyTrimmed = false;
        for (int i = 0; i < isTried.length; i++) {
            if (!isTried[i]) {
                return false;
            }
            isAnyTrimmed |= isTrimmed[i];
        }
        return isAnyTrimmed;
    }

    /** Describes each member's latest problem. */
    String problems() {
        final StringBuilder text = new StringBuilder();
        for (int i = 0; i < problems.length; i++) {
            if (problems[i] != null) {
                text.append(text.isEmpty() ? "" : "; ")
                        .append("member ")
                        .append(members.get(i).memberId())
                        .append(": ")
                        .append(problems[i]);
            }
        }
        return text.isEmpty() ? "connecting" : text.toString();
    }

    private static boolean isUsed(final MemberEndpoints member, final MemberFeed[] inUse) {
        for (final MemberFeed feed : inUse) {
            if (feed != null && feed.member().equals(member)) {
                return true;
            }
        }
        return false;
    }
}
