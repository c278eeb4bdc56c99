package io.unidatum.exchange.drills;

import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.drills.judge.FixWitness;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Repeatedly cuts power to all stateful processes at once, while accounts trade, deposit and withdraw. The gateways
 * stay up, and everything that they acknowledged must survive.
 */
final class PowerCutDrill {
    static final int CUTS = 10;

    private static final Duration OUTAGE = Duration.ofSeconds(1);
    private static final int MAX_PAUSE_MS = 8_000;

    private PowerCutDrill() {}

    static int run(final String name) throws Exception {
        final long cuts = DrillSettings.number("DRILLS", CUTS, 1);
        // Take frequent snapshots, so that some cuts interrupt writing or deleting one.
        final DrillRun run = new DrillRun(name, Map.of("SNAPSHOT_INTERVAL_S", "15"));
        run.injectors().need(FaultInjectors.Part.POWER);
        return run.run((session, targets) -> LedgerDrill.withFunds(session, targets, () -> {
            session.warmUp();
            final RunningExchange exchange = targets.exchange();
            final InetSocketAddress gateway =
                    new InetSocketAddress(exchange.host(), exchange.ports().fix(0));
            final List<String> wrong = new ArrayList<>();
            long reports = 0;
            for (int cut = 0; cut < cuts; cut++) {
                final FixWitness fix = new FixWitness(gateway);
                session.awaitFullLoad();
                session.quiet(Duration.ofMillis(1_000 + targets.random().nextInt(MAX_PAUSE_MS)));
                session.inject(MachineFaults.powerCut(targets), OUTAGE);
                wrong.addAll(fix.judge());
                reports += fix.reports();
            }
            session.verdict()
                    .check("FIX sessions go on, and resend what they had sent (" + reports + " reports)", wrong);
        }));
    }
}
