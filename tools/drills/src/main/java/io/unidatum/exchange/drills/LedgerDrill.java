package io.unidatum.exchange.drills;

import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.drills.fault.Kill;
import io.unidatum.exchange.drills.fault.Pause;
import io.unidatum.exchange.drills.judge.FundsJudge;
import io.unidatum.exchange.drills.load.FundsLoad;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;

/**
 * Randomly kills and pauses the ledger adapter, PostgreSQL and the DeCoin node under load, without waiting for them to
 * recover. Afterwards, no acknowledged operation may be missing or duplicated in PostgreSQL or on chain.
 */
final class LedgerDrill {
    /** Injects faults while deposits and withdrawals are running. */
    @FunctionalInterface
    interface Faults {
        void strike() throws IOException, InterruptedException;
    }

    static final long MINUTES = 10;
    private static final List<String> PARTS = List.of("ledger", "postgres", "decoin-devnet");
    /** The first of the accounts that only deposit and withdraw. */
    private static final int FIRST_FUNDS_ACCOUNT = 1_061;

    private static final int FUNDS_ACCOUNTS = 20;
    private static final long FUNDS_PAUSE_MS = 500;
    private static final Duration HEALED = Duration.ofSeconds(180);

    private LedgerDrill() {}

    static int run(final String name) throws Exception {
        final long minutes = DrillSettings.number("MINUTES", MINUTES, 1);
        return new DrillRun(name, Map.of())
                .run((session, targets) -> withFunds(
                        session,
                        targets,
                        () -> strike(
                                session, targets.exchange(), targets.random(), TimeUnit.MINUTES.toNanos(minutes))));
    }

    /** Runs deposits and withdrawals during the faults, and then verifies them. */
    static void withFunds(final DrillSession session, final DrillTargets targets, final Faults faults)
            throws Exception {
        final RunningExchange exchange = targets.exchange();
        try (FundsLoad funds = new FundsLoad(exchange, FIRST_FUNDS_ACCOUNT, FUNDS_ACCOUNTS, targets.seed())) {
            funds.start(FUNDS_PAUSE_MS);
            faults.strike();
            session.awaitHealthy("the last fault");
            funds.stop();
            session.note(funds.summary());
            new FundsJudge(exchange, HEALED).judge(funds, session.verdict());
            session.figure("deposits", funds.deposits().size(), "deposits");
            session.figure("withdrawals", funds.withdrawals().size(), "withdrawals");
        } catch (final IllegalStateException ex) {
            session.verdict().unknown("every deposit and withdrawal counts once", ex.getMessage());
            session.verdict().uncounted();
            throw ex;
        }
    }

    private static void strike(
            final DrillSession session, final RunningExchange exchange, final Random random, final long durationNs) {
        long kills = 0;
        long freezes = 0;
        final long startNs = System.nanoTime();
        while (System.nanoTime() - startNs < durationNs) {
            session.quiet(Duration.ofMillis(random.nextInt(10_000)));
            final List<String> victims = new ArrayList<>(PARTS);
            Collections.shuffle(victims, random);
            if (random.nextInt(5) == 0) {
                final Pause pause = new Pause(exchange, "at random", victims.get(0));
                session.note(pause.description());
                pause.begin();
                session.quiet(Duration.ofMillis(2_000 + random.nextInt(8_000)));
                pause.heal();
                freezes++;
            } else {
                final int count = random.nextInt(3) > 0 ? 1 : random.nextInt(3) > 0 ? 2 : PARTS.size();
                final Kill kill = new Kill(exchange, "at random", victims.subList(0, count));
                session.note(kill.description());
                kill.begin();
                kill.heal();
                kills += count;
            }
        }
        session.figure("kills", kills, "kills");
        session.figure("freezes", freezes, "freezes");
    }
}
