package io.unidatum.exchange.cli.operator.drill;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.operator.admin.action.Durations;
import io.unidatum.exchange.cli.operator.backup.Program;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.runtime.Plural;
import io.unidatum.exchange.runtime.verdict.Acknowledgements;
import io.unidatum.exchange.runtime.verdict.DrillConsole;
import io.unidatum.exchange.runtime.verdict.Verdict;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** One drill of a running exchange: probes, the operator's fault, the recovery, and the checks. Not thread safe. */
final class LiveDrill {
    private static final String SERVED = "orders are acknowledged after the fault";
    private static final String RECOVERED = "every node and gateway has recovered";
    private static final String CLOSED = "no probe is left open";
    private static final String UNTOUCHED = "no probe has traded, and the account's balances are unchanged";

    /** How long an exchange whose parts all work may take to acknowledge a probe. */
    private static final Duration SERVICE_LIMIT = Duration.ofSeconds(30);

    private final LiveOptions options;
    private final Duration duration;
    private final Duration timeout;
    private final ExchangeRecords records;
    private final HealthPoller poller;
    private final Timeline timeline;
    private final Waits waits;
    private final DrillConsole console;
    private final PublicApi api;
    private final ProbeMarket market;
    private final ProbeAccount account;
    private final Probes probes;
    private final long firstSequence;
    private final Verdict verdict = new Verdict();
    private Instant faultBegan;
    private Acknowledgements.Gap gap;

    /**
     * Checks that a drill is possible and safe, and changes nothing.
     *
     * @throws UserError if it is not.
     */
    LiveDrill(
            final LiveOptions options,
            final PublicApi api,
            final ExchangeRecords records,
            final HealthPoller poller,
            final Waits waits,
            final DrillConsole console)
            throws IOException {
        this.options = options;
        this.api = api;
        this.records = records;
        this.poller = poller;
        this.waits = waits;
        this.console = console;
        timeline = poller.timeline();
        duration = options.duration();
        timeout = options.timeout();
        if (!timeline.problems().isEmpty()) {
            throw new UserError("a further fault could stop the exchange: " + String.join(", ", timeline.problems()));
        }
        market = ProbeMarket.choose(api, waits, options.market, options.price());
        account = ProbeAccount.vet(api, market);
        firstSequence = records.journalEnd();
        probes = new Probes(api, market, account, console);
    }

    LiveResult run() {
        final RecordsJudge judge = new RecordsJudge(records, waits, timeout, verdict);
        console.line("account " + account.id() + " sends " + market.describe());
        probes.start();
        try {
            if (isReady(judge)) {
                observeFault();
            }
        } finally {
            probes.stop();
            waits.until(Probes.MAX_FLIGHT, probes::hasEnded);
            probes.cancel();
        }
        console.line("the probes have ended");
        final List<Probe> sent = probes.all();
        judgeAccount();
        if (faultBegan != null) {
            judge.judge(sent, account.id(), firstSequence);
        }
        return new LiveResult(verdict, account.id(), market, sent, faultBegan, gap);
    }

    private boolean isReady(final RecordsJudge judge) {
        final String name = "the exchange is ready for the fault";
        if (!awaitService()) {
            verdict.unknown(name, stopReason().orElse("no probe is acknowledged: " + probes.lastFailure()));
            return false;
        }
        if (!judge.rehearse(probes.all(), account.id(), firstSequence)) {
            return false;
        }
        final List<String> problems = awaitHealth(SERVICE_LIMIT);
        final Optional<String> obstacle =
                stopReason().or(() -> problems.stream().findFirst());
        obstacle.ifPresent(reason -> verdict.unknown(name, reason));
        return obstacle.isEmpty();
    }

    private void observeFault() {
        timeline.beginFault();
        faultBegan = Instant.ofEpochMilli(api.nowMs());
        final long beganNs = System.nanoTime();
        causeFault();
        waits.until(duration, () -> stopReason().isPresent());
        console.line("waiting until every node and gateway has recovered");
        final List<String> problems = awaitHealth(timeout);
        if (timeline.changes().isEmpty()) {
            verdict.unknown("a fault has occurred", "no node or gateway changed its state");
        } else {
            verdict.check("a fault has occurred", List.of());
        }
        // Only the operator knows whether a part was meant to come back.
        if (problems.isEmpty() && !waits.isInterrupted()) {
            verdict.check(RECOVERED, List.of());
        } else {
            verdict.unknown(RECOVERED, problems.isEmpty() ? Waits.INTERRUPTED : String.join(", ", problems));
        }
        judgeService(beganNs);
    }

    /** Returns the parts' problems, once there is none or the time is up. An earlier report may predate the fault. */
    private List<String> awaitHealth(final Duration limit) {
        final long nowNs = System.nanoTime();
        final BooleanSupplier isCurrent = () -> poller.hasPolledAfter(nowNs);
        if (waits.until(
                limit, () -> isCurrent.getAsBoolean() && timeline.problems().isEmpty())) {
            return List.of();
        }
        final List<String> problems = timeline.problems();
        return problems.isEmpty() ? List.of("not every part has reported its health") : problems;
    }

    private void causeFault() {
        final List<Timeline.Leadership> leaders = timeline.leaders();
        final MemberEndpoints leader =
                records.cluster().members().get(leaders.get(leaders.size() - 1).memberId());
        final String who = "The leader is node " + leader.memberId() + " on " + leader.host() + ".";
        if (options.fault == null) {
            console.line("CAUSE THE FAULT NOW, within " + Durations.format(duration.toNanos()) + ". " + who);
            return;
        }
        console.line("running the fault's command. " + who);
        final String name = "the fault's command has succeeded";
        final Map<String, String> variables =
                Map.of("LEADER", Integer.toString(leader.memberId()), "LEADER_HOST", leader.host());
        waits.fetch(
                        name,
                        timeout,
                        () -> Program.output(List.of("sh", "-c", options.fault), variables, timeout),
                        verdict)
                .ifPresent(output -> verdict.check(name, List.of()));
    }

    /** A gap is known only if it has ended, and if probes were sent throughout. */
    private void judgeService(final long beganNs) {
        final boolean isServed = awaitService();
        final Optional<String> stopReason = stopReason();
        if (stopReason.isPresent()) {
            verdict.unknown(SERVED, stopReason.get());
            return;
        }
        verdict.check(SERVED, isServed, "the last failure was " + probes.lastFailure());
        if (isServed) {
            gap = probes.acknowledgements().longestGap(beganNs);
        }
    }

    private boolean awaitService() {
        final long nowNs = System.nanoTime();
        waits.until(
                SERVICE_LIMIT, () -> probes.isServedAfter(nowNs) || stopReason().isPresent());
        return probes.isServedAfter(nowNs);
    }

    private void judgeAccount() {
        waits.fetch(CLOSED, timeout, this::awaitExpiry, verdict)
                .ifPresent(
                        open -> verdict.check(CLOSED, open == 0, Plural.of(open, "order is", "orders are") + " open"));
        waits.fetch(UNTOUCHED, timeout, this::readAccountChange, verdict)
                .ifPresent(change -> verdict.check(UNTOUCHED, change.stream().toList()));
    }

    /** Returns the number of open orders, once there is none or all probes should have expired. */
    private int awaitExpiry() throws IOException {
        return waits.read(Probes.MAX_FLIGHT, () -> account.openOrders(probes.lastSequence()), open -> open == 0);
    }

    private Optional<String> readAccountChange() throws IOException {
        return waits.read(SERVICE_LIMIT, () -> account.change(probes.lastSequence()), change -> true);
    }

    private Optional<String> stopReason() {
        return waits.isInterrupted() ? Optional.of(Waits.INTERRUPTED) : probes.abandonment();
    }
}
