package io.unidatum.exchange.node.standby;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.unidatum.exchange.node.membership.TakeOver;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.runtime.JsonClient;
import io.unidatum.exchange.runtime.site.LeaseGrantor;
import io.unidatum.exchange.runtime.site.SiteLease;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Makes a cluster of a site's standbys, once the first site cannot go on. It can be repeated: it goes on where the last
 * one has ended. Blocks; not thread safe.
 */
public final class Promotion {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    /** For what waits until a copy has been broken off. */
    private static final Duration COMMAND_TIMEOUT = Duration.ofSeconds(20);

    /** For a process to end once its lease has, and for clocks that differ in speed. */
    private static final Duration MARGIN = Duration.ofSeconds(1);

    /** The nodes execute the log from the last snapshot on. */
    private static final long START_NS = TimeUnit.MINUTES.toNanos(10);

    /** By then a standby has noticed that a leader is gone. */
    private static final long NOTICE_NS = TimeUnit.SECONDS.toNanos(2);

    /** More than an election at the first site's end, and the clocks of two hosts, account for. */
    private static final long MOST_BEHIND_MS = 15_000;

    private static final long POLL_MS = 100;

    private final List<MemberEndpoints> members;
    private final String secret;
    private final Consumer<String> say;
    private final JsonClient questions = new JsonClient(TIMEOUT);
    private final JsonClient commands = new JsonClient(COMMAND_TIMEOUT);
    private final Map<MemberEndpoints, JsonNode> standbys = new LinkedHashMap<>();
    private TakeOver begun;
    private int nodes;
    private long lastGrantMs;

    /**
     * Asks the members of this site what they are.
     *
     * @param say takes what is being done, for people.
     * @throws IOException unless a majority of them is fit to take over, or has begun to.
     */
    public Promotion(final List<MemberEndpoints> members, final String secret, final Consumer<String> say)
            throws IOException {
        this.members = members;
        this.secret = secret;
        this.say = say;
        for (final MemberEndpoints member : members) {
            try {
                final JsonNode health = questions.get(member.status(), "/health");
                if (Standby.ROLE.equals(health.path("role").asText())) {
                    standbys.put(member, health);
                } else {
                    begun = TakeOver.ask(questions, member).orElse(begun);
                    nodes++;
                }
            } catch (final IOException ex) {
                say.accept("Member " + member.memberId() + " is left out: " + ex.getMessage()
                        + ". Promote again once it runs.");
            }
        }
        final long fit = standbys.values().stream()
                .filter(health -> health.path("hasCopy").asBoolean())
                .count();
        if (begun == null && fit <= members.size() / 2) {
            throw new IOException("only " + fit + " of the " + members.size()
                    + " members of CLUSTER_HOSTS are standbys with a complete copy, and it takes a majority");
        }
    }

    /** Whether nodes have started here, so that the first site has been stopped before. */
    public boolean isBegun() {
        return begun != null;
    }

    /**
     * Makes sure that the standbys have kept up with the first site for as long as it ran.
     *
     * @throws IOException if it went on without them, and would lose all that.
     */
    public void requireCaughtUp(final String witness) throws IOException {
        final long ranAgoMs = System.currentTimeMillis() - lastGrantMs(witness);
        final long lagMs = standbys.values().stream()
                .mapToLong(health -> health.path("lagMs").asLong())
                .min()
                .orElseThrow();
        if (lagMs - ranAgoMs > MOST_BEHIND_MS) {
            throw new IOException("the first site went on for " + (lagMs - ranAgoMs) / 1_000
                    + " s that the standbys lack. Mend them, or accept the loss with --even-if-behind");
        }
    }

    /**
     * Has the first site's leases revoked, so that it stops and never starts again.
     *
     * @param witness as host:port.
     * @return how long the last one may still last.
     * @throws IOException if the witness has not revoked them, or has granted none.
     */
    public Duration revoke(final String witness) throws IOException {
        if (lastGrantMs(witness) == 0) {
            throw new IOException("nobody has ever asked the witness at " + witness + " for a lease");
        }
        final Duration ago = LeaseGrantor.revokeAt(commands, witness, secret);
        lastGrantMs = lastGrantMs(witness);
        return SiteLease.LENGTH.plus(MARGIN).minus(Collections.min(List.of(ago, revokeOwn())));
    }

    /**
     * Makes sure that the standbys see no leader at the first site, and has them grant it no more leases.
     *
     * @throws IOException if they do.
     */
    public void requireOff() throws IOException, InterruptedException {
        final long deadlineNs = System.nanoTime() + NOTICE_NS;
        for (final MemberEndpoints member : standbys.keySet()) {
            while (questions.get(member.status(), "/health").path("following").asBoolean()) {
                if (System.nanoTime() - deadlineNs > 0) {
                    throw new IOException("the first site is not off: the standbys are still following its leader");
                }
                TimeUnit.MILLISECONDS.sleep(POLL_MS);
            }
        }
        revokeOwn();
    }

    /** Starts the nodes, and returns once they have executed the first site's log and elected a leader. */
    public TakeOver startNodes() throws IOException, InterruptedException {
        final Map<MemberEndpoints, Standby.CopyEnd> ends = new HashMap<>();
        for (final MemberEndpoints member : standbys.keySet()) {
            final JsonNode end = commands.post(member.status(), Standby.STOP, secret, new byte[0]);
            ends.put(
                    member,
                    new Standby.CopyEnd(
                            end.path("term").asLong(), end.path("position").asLong()));
        }
        final List<MemberEndpoints> waiting = new ArrayList<>(standbys.keySet());
        waiting.sort(Comparator.comparing(ends::get, Comparator.reverseOrder()));
        final Standby.CopyEnd chosen =
                begun == null ? ends.get(waiting.get(0)) : new Standby.CopyEnd(begun.term(), begun.logPosition());
        final List<MemberEndpoints> later = new ArrayList<>();
        for (final MemberEndpoints member : waiting) {
            final int order = ends.get(member).compareTo(chosen);
            if (order > 0) {
                say.accept("Member " + member.memberId() + " is left out: it has more of the log than this site took"
                        + " over with. Keep its folder for what it knows, and start a node there with an empty one.");
            } else if (order == 0 || nodes <= members.size() / 2) {
                release(member, chosen);
            } else {
                // Those with a shorter log must not be a majority before the election is over: they could win it.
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
            final Optional<TakeOver> takeOver = TakeOver.askForComplete(questions, members);
            if (takeOver.isPresent()) {
                return takeOver.get();
            }
            TimeUnit.MILLISECONDS.sleep(POLL_MS);
        }
        throw new IOException("the nodes have elected no leader: see their logs, then promote again");
    }

    private long lastGrantMs(final String witness) throws IOException {
        return questions.get(witness, "/health").path("lastGrantMs").asLong();
    }

    /** Returns how long ago a standby may have granted the last lease. */
    private Duration revokeOwn() throws IOException {
        final List<Duration> ago = new ArrayList<>(List.of(SiteLease.LENGTH.plus(MARGIN)));
        for (final MemberEndpoints member : standbys.keySet()) {
            ago.add(LeaseGrantor.revokeAt(commands, member.status(), secret));
        }
        return Collections.min(ago);
    }

    private void release(final MemberEndpoints member, final Standby.CopyEnd chosen) throws IOException {
        final TakeOver planned = new TakeOver(chosen.term(), chosen.position(), TakeOver.UNKNOWN, 0, lastGrantMs);
        commands.post(member.status(), Standby.RELEASE, secret, new ObjectMapper().writeValueAsBytes(planned));
        nodes++;
    }
}
