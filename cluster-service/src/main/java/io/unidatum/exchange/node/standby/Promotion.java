package io.unidatum.exchange.node.standby;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.unidatum.exchange.node.membership.TakeOver;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.runtime.JsonClient;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Promotes a site's standbys to a cluster, after {@link Fencing} has stopped the first site. An interrupted promotion
 * resumes when it is run again. Methods block; not thread safe.
 */
public final class Promotion {
    /** The timeout for requests that must wait for a running copy to be aborted. */
    private static final Duration COMMAND_TIMEOUT = Duration.ofSeconds(20);

    /** The start-up timeout, which allows for replaying the log from the last snapshot. */
    private static final long START_NS = TimeUnit.MINUTES.toNanos(10);

    /** The time in which the first site's nodes restart and report, in addition to the wait for their leases. */
    private static final long PROOF_NS = TimeUnit.SECONDS.toNanos(15);

    private static final long POLL_MS = 100;

    private final SiteSurvey site;
    private final String secret;
    private final long lastGrantMs;
    private final Consumer<String> progress;
    private final JsonClient commands = new JsonClient(COMMAND_TIMEOUT);
    private int nodes;
    private boolean isComplete;

    /**
     * Prepares a promotion without changing anything.
     *
     * @param lastGrantMs the result of {@link Fencing#execute()}.
     * @param progress receives messages for the operator.
     */
    public Promotion(
            final SiteSurvey site, final String secret, final long lastGrantMs, final Consumer<String> progress) {
        this.site = site;
        this.secret = secret;
        this.lastGrantMs = lastGrantMs;
        this.progress = progress;
        nodes = site.nodes();
    }

    /**
     * Waits for the proof that the copies lack no event, without which the nodes cancel all open orders. Only nodes
     * that the revocation itself has stopped give that proof: a power cut can reset the positions that they report.
     *
     * @param first the state of the first site just before it was fenced.
     */
    public void awaitProofOfNoLoss(final FirstSite first) throws IOException, InterruptedException {
        if (site.isBegun() || !first.isWhole()) {
            return;
        }
        final long deadlineNs = System.nanoTime() + PROOF_NS;
        do {
            TimeUnit.MILLISECONDS.sleep(POLL_MS);
            isComplete = site.health(site.standbys).stream().allMatch(StandbyHealth::hasAllEvents);
        } while (!isComplete && System.nanoTime() - deadlineNs < 0);
    }

    /** Starts the nodes, and returns once they have executed the first site's log and elected a leader. */
    public TakeOver startNodes() throws IOException, InterruptedException {
        final TakeOver begun = site.begun();
        if (begun == null) {
            progress.accept(
                    isComplete
                            ? "The first site has lost no event, so open orders stay."
                            : "Cancels or fills may be lost, so all open orders are cancelled.");
        }
        final Map<MemberEndpoints, Standby.CopyEnd> ends = new HashMap<>();
        for (final MemberEndpoints member : site.standbys) {
            final JsonNode end = commands.post(member.status(), Standby.STOP, secret, new byte[0]);
            ends.put(
                    member,
                    new Standby.CopyEnd(
                            end.path("term").asLong(), end.path("position").asLong()));
        }
        final List<MemberEndpoints> waiting = new ArrayList<>(site.standbys);
        waiting.sort(Comparator.comparing(ends::get, Comparator.reverseOrder()));
        final Standby.CopyEnd chosen =
                begun == null ? ends.get(waiting.get(0)) : new Standby.CopyEnd(begun.term(), begun.logPosition());
        final List<MemberEndpoints> later = new ArrayList<>();
        for (final MemberEndpoints member : waiting) {
            final int order = ends.get(member).compareTo(chosen);
            if (order > 0) {
                progress.accept("Member " + member.memberId()
                        + " is left out: it has more of the log than this site took"
                        + " over with. Keep its folder for data recovery, and start a node there with an empty one.");
            } else if (order == 0 || nodes <= site.members.size() / 2) {
                release(member, chosen);
            } else {
                // Members with a shorter log must not form a majority during the election, or one of them could win.
                later.add(member);
            }
        }
        final TakeOver takeOver = awaitLeader();
        for (final MemberEndpoints member : later) {
            release(member, chosen);
        }
        return takeOver;
    }

    private TakeOver awaitLeader() throws IOException, InterruptedException {
        final long deadlineNs = System.nanoTime() + START_NS;
        while (System.nanoTime() - deadlineNs < 0) {
            final Optional<TakeOver> takeOver = TakeOver.fetchComplete(site.probes, site.members);
            if (takeOver.isPresent()) {
                return takeOver.get();
            }
            TimeUnit.MILLISECONDS.sleep(POLL_MS);
        }
        throw new IOException("the nodes have elected no leader: see their logs, then promote again");
    }

    private void release(final MemberEndpoints member, final Standby.CopyEnd chosen) throws IOException {
        final TakeOver planned = new TakeOver(chosen.term(), chosen.position(), TakeOver.UNKNOWN, 0, lastGrantMs);
        final String path = Standby.RELEASE + (isComplete ? "?" + Standby.COMPLETE + "=true" : "");
        commands.post(member.status(), path, secret, new ObjectMapper().writeValueAsBytes(planned));
        nodes++;
    }
}
