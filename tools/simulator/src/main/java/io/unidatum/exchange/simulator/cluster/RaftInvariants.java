package io.unidatum.exchange.simulator.cluster;

import static io.unidatum.exchange.simulator.world.ConsensusMessage.Type.NEW_LEADERSHIP_TERM;

import io.unidatum.exchange.simulator.cluster.StoredLog.Frame;
import io.unidatum.exchange.simulator.world.ConsensusMessage;
import io.unidatum.exchange.simulator.world.SimulatedMachine;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks Raft's guarantees against the nodes' files. A broken guarantee shows here at once, whereas it takes several
 * more faults to turn it into a loss that the {@link HistoryChecker} can see.
 *
 * <ul>
 *   <li>A term has at most one leader.
 *   <li>A majority has recorded every entry that any node has executed.
 *   <li>No member that lacks such an entry could win an election.
 *   <li>No member discards such an entry once it has reached the term in which the entry was committed.
 * </ul>
 */
final class RaftInvariants {
    private final SimulatedCluster cluster;
    private final Map<Long, SimulatedMachine> leaders = new HashMap<>();
    private final Map<SimulatedNode, Frame> kept = new HashMap<>();
    private Frame committed;
    private long commitTerm;
    private long executedPosition;

    RaftInvariants(final SimulatedCluster cluster) {
        this.cluster = cluster;
    }

    void onMessage(final ConsensusMessage message) {
        if (message.type() == NEW_LEADERSHIP_TERM
                && leaders.computeIfAbsent(message.term(), term -> message.from()) != message.from()) {
            cluster.checker.report("term " + message.term() + " has two leaders");
        }
    }

    /** Called when a node is the first to execute the log between two positions. */
    void onExecuted(final int memberId, final long from, final long to) {
        executedPosition = to;
        // Reading files is costly, and checking the last entry of a batch covers those before it.
        cluster.world.scheduler.after(0, () -> {
            if (executedPosition == to) {
                onCommitted(cluster.nodes.get(memberId), from, to);
            }
        });
    }

    private void onCommitted(final SimulatedNode node, final long from, final long to) {
        final StoredLog log = cluster.logOf(node);
        final Frame frame = log.lastFrame(from, to);
        if (frame == null || frame.end() != to) {
            cluster.checker.report(node + " executes the entry at " + to + ", which it has not recorded");
            return;
        }
        committed = frame;
        commitTerm = log.lastTerm();
        check();
    }

    /** The node may have lost entries that it had written, but neither flushed nor reported. */
    void onPowerCut(final SimulatedNode node) {
        kept.remove(node);
    }

    void check() {
        if (committed == null) {
            return;
        }
        final List<Long> termsOfHolders = new ArrayList<>();
        long rivalTerm = -1;
        SimulatedNode rival = null;
        for (final SimulatedNode node : cluster.nodes) {
            final StoredLog log = cluster.logOf(node);
            if (cluster.damaged.contains(node)) {
                // A damaged node must not vote, so treat it as rejecting every candidate that lacks the committed
                // entry.
                kept.remove(node);
                termsOfHolders.add(Long.MAX_VALUE);
            } else if (log.holds(committed)) {
                termsOfHolders.add(log.lastTerm());
                // After a power cut the frame may be part of a torn write, which the node erases when it starts.
                if (log.lastTerm() >= commitTerm && !node.isAt("DOWN") && !node.isAt("UNKNOWN")) {
                    kept.put(node, committed);
                }
            } else if (kept.containsKey(node) && !log.holds(kept.get(node))) {
                cluster.checker.report(node + " has discarded the committed entry at "
                        + kept.get(node).end());
            } else if (log.lastTerm() > rivalTerm) {
                rivalTerm = log.lastTerm();
                rival = node;
            }
        }
        checkMajority(termsOfHolders, rival, rivalTerm);
    }

    private void checkMajority(final List<Long> termsOfHolders, final SimulatedNode rival, final long rivalTerm) {
        if (termsOfHolders.size() <= cluster.minority()) {
            cluster.checker.report("only a minority has recorded the committed entry at " + committed.end());
        } else if (termsOfHolders.stream().filter(term -> term >= rivalTerm).count() <= cluster.minority()) {
            cluster.checker.report(rival + " could be elected without the committed entry at " + committed.end()
                    + ": its log ends in term " + rivalTerm + ", and those with the entry in " + termsOfHolders);
        }
    }
}
