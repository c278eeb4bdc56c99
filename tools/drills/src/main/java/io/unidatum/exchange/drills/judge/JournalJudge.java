package io.unidatum.exchange.drills.judge;

import io.unidatum.exchange.drills.exchange.Await;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.drills.journal.Journal;
import io.unidatum.exchange.drills.journal.JournalEvent;
import io.unidatum.exchange.runtime.verdict.Verdict;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Reads every node's journal from its own archive and compares them. Their chain hashes and state hashes must be equal
 * at the same sequences.
 */
record JournalJudge(RunningExchange exchange, Duration timeout) {
    /** Compares the journals, and returns that of member 0 up to a sequence that all members have reached. */
    Journal judge(final Verdict verdict) throws IOException {
        exchange.run(0, "admin", "state-hash");
        final long until = awaitEverywhere();
        final Journal journal = JournalDump.read(exchange, until);
        compare(verdict, until);
        final long hashes = journal.events(JournalEvent.StateHash.class).size();
        verdict.check(
                "the journal of member 0 was read from its first event to " + until,
                journal.firstSequence() == 1 && journal.lastSequence() >= until,
                "it goes from " + journal.firstSequence() + " to " + journal.lastSequence());
        verdict.check("the journal contains a state hash", hashes > 0, "there is none in it");
        return journal;
    }

    /**
     * Waits until all members reach the sequence that is highest at the time of the call, and returns it. The target
     * must be fixed, because background events keep advancing the sequence.
     */
    private long awaitEverywhere() {
        final long sequence = lastSequences().reduce(0, Math::max);
        Await.until("all nodes have event " + sequence, timeout, () -> lastSequences()
                .allMatch(last -> last >= sequence));
        return sequence;
    }

    private LongStream lastSequences() {
        return IntStream.range(0, RunningExchange.NODES.size())
                .mapToLong(member ->
                        exchange.nodeHealth(member).path("lastSequence").asLong());
    }

    private void compare(final Verdict verdict, final long until) {
        final Map<String, List<Integer>> ends = new TreeMap<>();
        for (int member = 0; member < RunningExchange.NODES.size(); member++) {
            final String text = exchange.run(
                    0, "journal", "verify", "--member", Integer.toString(member), "--until", Long.toString(until));
            final String found = text.lines()
                    .filter(line -> line.startsWith("stateHash ") || line.startsWith("member "))
                    .map(line -> line.replaceFirst("^member \\d+ ", ""))
                    .collect(Collectors.joining("; "));
            ends.computeIfAbsent(found, key -> new ArrayList<>()).add(member);
        }
        final List<String> wrong = new ArrayList<>();
        if (ends.size() != 1) {
            ends.forEach((end, members) -> wrong.add("members " + members + ": " + end));
        }
        verdict.check(
                "the three journals, each read from its node's archive, are the same, with their state hashes", wrong);
    }
}
