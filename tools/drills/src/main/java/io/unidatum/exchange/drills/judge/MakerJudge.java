package io.unidatum.exchange.drills.judge;

import io.unidatum.exchange.drills.journal.Journal;
import io.unidatum.exchange.drills.journal.JournalEvent;
import io.unidatum.exchange.drills.journal.JournalReplay;
import io.unidatum.exchange.drills.journal.JournaledCommand;
import io.unidatum.exchange.drills.load.MakerRecord;
import io.unidatum.exchange.runtime.verdict.Verdict;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Compares what a market maker knew and did with the journal. */
public final class MakerJudge {
    private final MakerRecord maker;
    private final JournalReplay replay = new JournalReplay();
    private final Map<Long, MakerRecord.View> views = new HashMap<>();
    private final List<String> wrongViews = new ArrayList<>();
    private final List<String> wrongFills = new ArrayList<>();
    private final List<String> survivors = new ArrayList<>();

    /** The fills that the maker was told of, and that the journal has not shown yet. */
    private final Set<MakerRecord.Fill> unmatched = new HashSet<>();

    private final Set<Long> withdrawnTags = new HashSet<>();
    private int round;
    private int comparedViews;
    private long position;

    private MakerJudge(final MakerRecord maker) {
        this.maker = maker;
        maker.views().forEach(view -> views.put(view.sequence(), view));
        for (final MakerRecord.Fill fill : maker.fills()) {
            if (!unmatched.add(fill)) {
                wrongFills.add(fill + " was delivered twice");
            }
        }
    }

    /** Adds three checks of a maker to the verdict. The journal must begin at its first event. */
    public static void judge(final MakerRecord maker, final Journal journal, final Verdict verdict) {
        final MakerJudge judge = new MakerJudge(maker);
        journal.commands().forEach(judge::onCommand);
        judge.report(verdict);
    }

    private void onCommand(final JournaledCommand command) {
        command.events().forEach(replay::apply);
        if (command.lastSequence() > maker.startSequence()) {
            command.events().forEach(this::onEvent);
        }
        final MakerRecord.View view = views.get(command.lastSequence());
        if (view != null) {
            compare(view);
        }
        final MakerRecord.Round current = currentRound();
        if (current != null && command.lastSequence() >= current.endSequence()) {
            expectNoOrders("the " + current.ending() + " before sequence " + current.endSequence());
            withdrawnTags.add(current.tagPrice());
            round++;
        }
    }

    /** Checks an event, once its whole command has been applied. */
    private void onEvent(final JournalEvent event) {
        final MakerRecord.Round current = currentRound();
        if (event instanceof JournalEvent.Traded trade) {
            onFill(trade, trade.maker());
            onFill(trade, trade.taker());
        } else if (event instanceof JournalEvent.Accepted order && order.account() == maker.account()) {
            final boolean isCurrent = current != null && order.price() == current.tagPrice();
            if (!isCurrent && withdrawnTags.contains(order.price())) {
                survivors.add("order " + order.orderId() + " was placed at sequence " + order.sequence()
                        + ", after its round's quotes had been withdrawn");
            }
        } else if (event instanceof JournalEvent.ConnectionClosed closed
                && closed.account() == maker.account()
                && current != null
                && closed.connectionId() == current.connectionId()) {
            expectNoOrders("the end of their connection at sequence " + closed.sequence());
        }
    }

    private void onFill(final JournalEvent.Traded trade, final JournalEvent.Half half) {
        if (half.account() != maker.account() || trade.sequence() <= maker.startSequence()) {
            return;
        }
        final boolean isBuy = replay.order(half.orderId()).accepted().isBuy();
        final MakerRecord.Fill fill =
                new MakerRecord.Fill(trade.sequence(), half.orderId(), isBuy ? trade.quantity() : -trade.quantity());
        if (unmatched.remove(fill)) {
            position += fill.quantity();
        } else if (maker.gaps().stream().noneMatch(gap -> gap.contains(fill.sequence()))) {
            position += fill.quantity();
            wrongFills.add(fill + " was neither delivered nor reported as missing");
        }
    }

    private void compare(final MakerRecord.View view) {
        comparedViews++;
        final Map<Long, MakerRecord.Quote> orders = new HashMap<>();
        replay.open(maker.account())
                .forEach((id, order) -> orders.put(id, new MakerRecord.Quote(order.price(), order.leaves())));
        final MakerRecord.View expected = new MakerRecord.View(view.sequence(), orders, position);
        if (!view.equals(expected)) {
            wrongViews.add("maker " + view + ", journal " + expected);
        }
    }

    private void expectNoOrders(final String after) {
        final Set<Long> open = replay.open(maker.account()).keySet();
        if (!open.isEmpty()) {
            survivors.add("orders " + open + " were open after " + after);
        }
    }

    private MakerRecord.Round currentRound() {
        return round < maker.rounds().size() ? maker.rounds().get(round) : null;
    }

    private void report(final Verdict verdict) {
        unmatched.forEach(fill -> wrongFills.add(fill + " is not in the journal"));
        if (comparedViews == 0) {
            wrongViews.add("it had no view to compare");
        }
        if (round == 0 || round < maker.rounds().size()) {
            survivors.add("the journal has the ends of " + round + " of its "
                    + maker.rounds().size() + " rounds");
        }
        survivors.addAll(maker.problems());
        final String name = "maker " + maker.account();
        final Map<MakerRecord.Ending, Long> endings = maker.rounds().stream()
                .collect(Collectors.groupingBy(MakerRecord.Round::ending, TreeMap::new, Collectors.counting()));
        verdict.check(name + " knew its orders and position (" + comparedViews + " views)", wrongViews);
        verdict.check(
                name + " got each fill once (" + maker.fills().size() + " fills, "
                        + maker.gaps().size() + " reported gaps)",
                wrongFills);
        verdict.check("no quote of " + name + " outlived its connection or a cancel " + endings, survivors);
    }
}
