package io.unidatum.exchange.drills;

import io.unidatum.exchange.drills.exchange.Await;
import io.unidatum.exchange.drills.exchange.LedgerQueries;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.drills.exchange.SecondSite;
import io.unidatum.exchange.drills.fault.Kill;
import io.unidatum.exchange.drills.history.HistoryFile;
import io.unidatum.exchange.drills.history.Operation;
import io.unidatum.exchange.drills.judge.ChainJudge;
import io.unidatum.exchange.drills.judge.FundsJudge;
import io.unidatum.exchange.drills.judge.JournalDump;
import io.unidatum.exchange.drills.judge.LostTimeJudge;
import io.unidatum.exchange.drills.judge.RecoveryJudge;
import io.unidatum.exchange.drills.load.ChainLoad;
import io.unidatum.exchange.drills.load.FundsLoad;
import io.unidatum.exchange.drills.load.LoadSettings;
import io.unidatum.exchange.drills.load.RacingLoad;
import io.unidatum.exchange.runtime.Unchecked;
import io.unidatum.exchange.runtime.site.SiteLease;
import io.unidatum.exchange.runtime.verdict.DrillConsole;
import io.unidatum.exchange.runtime.verdict.DrillOutcome;
import io.unidatum.exchange.runtime.verdict.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.agrona.CloseHelper;

/**
 * Destroys, isolates or halts the first site under load and promotes the second. Checks that the reported data loss is
 * accurate, that the first site stops, and that nothing is credited or paid twice. Not thread safe.
 */
final class SiteDrill implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(120);
    private static final long TRADING_WITHIN_MS = 60_000;
    private static final long MAX_LOSS_MS = 1_000;
    private static final int FIRST_ACCOUNT_AFTERWARDS = 1_051;
    private static final long SAMPLE_MS = 500;
    private static final int PAYMENTS = 20;
    private static final Pattern STATEMENT =
            Pattern.compile("from sequence (\\d+)\\. Orders that were acknowledged after (\\S+) may be missing");

    /** What happens to the first site. */
    enum Fate {
        DESTROYED,
        CUT_OFF,
        /** Its markets are halted for a planned move. */
        HALTED
    }

    private final Fate fate;
    private final Map<String, Long> figures = new LinkedHashMap<>();
    private RunningExchange first;
    private SecondSite site;
    private DrillConsole console;
    private FundsLoad funds;
    private ChainLoad payments;
    private List<String> notGrantingAfterCheck;
    private long faultMs;
    private int rate;

    private SiteDrill(final Fate fate) {
        this.fate = fate;
    }

    static int run(final String name, final Fate fate) throws Exception {
        final SiteDrill drill = new SiteDrill(fate);
        return new DrillRun(name, Map.of("SNAPSHOT_INTERVAL_S", "20", "RECONCILE_INTERVAL_S", "0"))
                .prepare(drill::prepare)
                .play((targets, folder, console) -> {
                    try (drill) {
                        drill.console = console;
                        return drill.play(name, targets.seed(), folder);
                    }
                });
    }

    @Override
    public void close() {
        CloseHelper.closeAll(funds, site);
    }

    private void prepare(final RunningExchange exchange) {
        first = exchange;
        site = Unchecked.get(() -> new SecondSite(exchange, DrillSettings.launcher()));
    }

    private DrillOutcome play(final String name, final long seed, final Path folder) throws Exception {
        site.start();
        console.line("the second site follows");
        final long firstSequence = new LedgerQueries(first).sequence();
        final List<Operation> before = loadAndLose(seed, folder.resolve("history-before.jsonl"));

        final RunningExchange second = site.exchange();
        final long beginNs = System.nanoTime();
        final String output = site.promote(0, true);
        if (fate == Fate.HALTED) {
            second.run(0, "admin", "resume", "all");
        }
        Await.until("the second site takes orders", TIMEOUT, () -> second.health()
                .path("accepting_orders")
                .asBoolean());
        figures.put("trading_after", TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beginNs));
        Files.writeString(folder.resolve("promote.txt"), output);
        output.lines().filter(line -> !line.isBlank() && !line.startsWith("  ")).forEach(console::plain);
        final Matcher statement = STATEMENT.matcher(output);
        if (!statement.find()) {
            throw new IllegalStateException("promote does not say what may be missing: " + output);
        }
        final long sequence = Long.parseLong(statement.group(1));
        final RecoveryJudge recovery = new RecoveryJudge(second, sequence);
        // The ledger adapter is degraded for as long as payments are paused.
        Await.until("the second site is healthy", TIMEOUT, second::isHealthy);
        final List<String> beside = fate == Fate.CUT_OFF ? reconnectFirst() : List.of();

        final LoadSettings after = DrillSettings.load("after", seed).at(rate).from(FIRST_ACCOUNT_AFTERWARDS);
        try (DrillSession session = new DrillSession(second, after, folder, console)) {
            session.withCustody();
            session.verdict().check("promote --check revokes no lease", notGrantingAfterCheck);
            if (fate == Fate.HALTED) {
                recovery.judgeMove(session.verdict());
            } else {
                recovery.judgeLoss(session.verdict());
            }
            if (fate == Fate.CUT_OFF) {
                session.verdict().check("the first site stays down when it reaches a reinstalled witness", beside);
            }
            judgeLoss(
                    before, output, sequence, Instant.parse(statement.group(2)).toEpochMilli(), session);
            session.reach(DrillSettings.operations(rate) / 2);
            new FundsJudge(second, TIMEOUT).judgeAfter(funds, session.verdict());
            if (payments != null) {
                payments.resumeAt(second);
                new ChainJudge(second, second.ethereum().orElseThrow(), TIMEOUT)
                        .judge(payments, firstSequence, session.verdict());
            }
            session.judge();
            figures.forEach((figure, ms) -> session.figure(figure, ms, "ms"));
            return Summary.print(name, session, console);
        }
    }

    /** Runs the load, fails the first site and returns the history of requests to that site. */
    private List<Operation> loadAndLose(final long seed, final Path history) throws IOException, InterruptedException {
        try (RacingLoad load = new RacingLoad(first, DrillSettings.load("before", seed), history)) {
            load.start();
            console.line(load.description());
            rate = load.settings().rate();
            funds = FundsLoad.beside(first, seed);
            site.promote(1, false);
            final Kill leader =
                    new Kill(first, "leader", List.of(first.cluster().leader(TIMEOUT)));
            leader.begin();
            leader.heal();
            first.cluster().awaitWhole(TIMEOUT);
            site.awaitFollowing();
            console.line("the second site has followed through an election");
            rehearse();
            final long requests = load.counts().requests() + DrillSettings.operations(rate) / 2;
            do {
                site.standbys()
                        .forEach(health ->
                                figures.merge("lag_worst", health.path("lagMs").asLong(), Math::max));
                TimeUnit.MILLISECONDS.sleep(SAMPLE_MS);
            } while (load.counts().requests() < requests);
            if (first.ethereum().isPresent()) {
                payments = new ChainLoad(first, first.ethereum().get(), PAYMENTS);
                payments.send(PAYMENTS / 2);
            }
            switch (fate) {
                case DESTROYED -> destroyFirstSite();
                case CUT_OFF -> cutOff();
                case HALTED -> haltFirstSite();
            }
            load.stop();
            load.awaitResponses(TIMEOUT);
            console.line("the load has stopped: " + load.counts());
        }
        return HistoryFile.read(history);
    }

    /**
     * Runs {@code promote --check} while the first site is trading, and records any standby or witness that no longer
     * grants leases afterwards.
     */
    private void rehearse() throws IOException {
        console.line("promote --check: " + site.promote(0, true, "--check").strip());
        notGrantingAfterCheck = Stream.concat(site.standbys(), Stream.of(site.witnessHealth()))
                .filter(health -> !"GRANTING".equals(health.path("leases").asText()))
                .map(Object::toString)
                .toList();
        // The command competed with the standbys for CPU time, so let them catch up.
        site.awaitFollowing();
    }

    private void destroyFirstSite() {
        funds.stop();
        final List<String> all = new ArrayList<>(first.processes().all().keySet());
        all.removeIf(process -> process.equals("run") || process.endsWith("-devnet"));
        all.forEach(first.processes()::hold);
        faultMs = System.currentTimeMillis();
        first.processes().killWithChildren(all, () -> {});
        console.line("kill -9 of the whole first site: " + String.join(", ", all));
    }

    private void haltFirstSite() {
        funds.stop();
        console.plain(first.run(0, "admin", "halt", "all", "--reason", "move"));
        faultMs = System.currentTimeMillis();
    }

    /** Simulates a partition by killing the first site's peers, which it cannot distinguish from unreachable ones. */
    private void cutOff() throws InterruptedException {
        final List<String> leased = leased(first);
        final List<ProcessHandle> handles = leased.stream()
                .flatMap(process -> ProcessHandle.of(first.processes().pid(process)).stream())
                .toList();
        leased.forEach(first.processes()::hold);
        final List<String> reached = leased(site.exchange());
        reached.remove("ledger");
        final Kill others = new Kill(site.exchange(), "what the first site talks to", reached);
        others.begin();
        site.killWitness();
        faultMs = System.currentTimeMillis();
        console.line("the first site reaches neither the second nor the witness");
        // Allow time for payouts that are never replicated to the second site.
        TimeUnit.MILLISECONDS.sleep(SiteLease.LENGTH.toMillis() / 2);
        funds.stop();
        Await.until("the first site stops by itself", TIMEOUT, () -> handles.stream()
                .noneMatch(ProcessHandle::isAlive));
        figures.put("first_site_stopped_after", System.currentTimeMillis() - faultMs);
        others.heal();
        site.startWitness();
        Await.until("the standbys answer", TIMEOUT, () -> site.standbys().allMatch(health -> health.has("role")));
    }

    /** Lets the first site restart, and returns the processes that wrongly started despite the takeover. */
    private List<String> reconnectFirst() throws IOException {
        site.reinstallWitness();
        final List<String> leased = leased(first);
        final Map<String, Integer> logged = new HashMap<>();
        leased.forEach(process -> logged.put(process, first.log(process).length()));
        leased.forEach(first.processes()::release);
        final Function<String, String> news = process -> first.log(process).substring(logged.get(process));
        Await.until("the first site asks for leases", TIMEOUT, () -> leased.stream()
                .map(news)
                .allMatch(log -> log.contains("has taken over") || log.contains("state=started")));
        final List<String> started = leased.stream()
                .filter(process -> news.apply(process).contains("state=started"))
                .toList();
        leased.forEach(first.processes()::hold);
        first.processes().kill(leased);
        return started;
    }

    private static List<String> leased(final RunningExchange exchange) {
        final List<String> names = new ArrayList<>(exchange.processes().all().keySet());
        names.removeIf(name -> !name.matches("node-.*|ledger|vault"));
        return names;
    }

    private void judgeLoss(
            final List<Operation> before,
            final String output,
            final long sequence,
            final long statedMs,
            final DrillSession session)
            throws IOException, SQLException {
        final Verdict verdict = session.verdict();
        LostTimeJudge.judge(
                        before,
                        JournalDump.read(site.exchange(), sequence),
                        fate == Fate.CUT_OFF ? new LedgerQueries(first).sequence() : sequence,
                        output,
                        verdict)
                .figures()
                .forEach((figure, writes) -> session.figure(figure, writes, "writes"));
        final List<Operation> acknowledged =
                before.stream().filter(Operation::isAcknowledgedWrite).toList();
        final List<Operation> lost = acknowledged.stream()
                .filter(operation -> operation.response().sequence() > sequence)
                .toList();
        verdict.check("nothing is missing from before the moment that promote names", before(lost, statedMs));
        if (fate == Fate.CUT_OFF) {
            final long endMs = faultMs + SiteLease.LENGTH.plusSeconds(1).toMillis();
            verdict.check(
                    "the first site acknowledged nothing after its lease",
                    describe(acknowledged.stream().filter(operation -> operation.sentAtMs() > endMs)));
        } else if (fate == Fate.HALTED) {
            verdict.check("nothing is missing", describe(lost.stream()));
        } else {
            verdict.check("at most the last second is missing", before(lost, faultMs - MAX_LOSS_MS));
        }
        final long lastId = acknowledged.stream()
                .mapToLong(operation -> operation.response().order().orderId())
                .max()
                .orElseThrow();
        final long reused = new LedgerQueries(site.exchange())
                .number("SELECT count(*) FROM orders WHERE order_id <= " + lastId + " AND accepted_sequence > "
                        + sequence);
        verdict.check("no new order has the id of an earlier one", reused == 0, reused + " have");
        final long tookMs = figures.get("trading_after");
        verdict.check("the second site trades within 60 s of the command", tookMs <= TRADING_WITHIN_MS, tookMs + " ms");
    }

    private static List<String> before(final List<Operation> operations, final long momentMs) {
        return describe(operations.stream()
                .filter(each ->
                        each.sentAtMs() + TimeUnit.NANOSECONDS.toMillis(each.completedNs() - each.invokedNs()) + 1
                                < momentMs));
    }

    private static List<String> describe(final Stream<Operation> operations) {
        return operations.map(Operation::describe).toList();
    }
}
