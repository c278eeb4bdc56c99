package io.unidatum.exchange.drills;

import io.unidatum.exchange.drills.load.LoadSettings;
import java.util.Map;

/**
 * All nodes are lost with their data, and come back from a backup that was made under load: what was acknowledged
 * before it is there, what came later is named, and the restored exchange trades, settles, takes deposits and pays on.
 */
final class RestoreDrill {
    /** Other accounts trade afterwards: what the first had in doubt is no matter of theirs. */
    private static final int FIRST_ACCOUNT_AFTERWARDS = 1_051;

    private RestoreDrill() {}

    static int run(final String name) throws Exception {
        return new DrillRun(name, Map.of()).play((targets, folder, console) -> {
            final TotalLoss loss = new TotalLoss(targets.exchange(), folder, console);
            final int rate = loss.happen(DrillSettings.load("before", targets.seed()));
            loss.restore();
            final LoadSettings after =
                    DrillSettings.load("after", targets.seed()).at(rate).from(FIRST_ACCOUNT_AFTERWARDS);
            try (DrillSession session = new DrillSession(targets.exchange(), after, folder, console)) {
                session.withCustody();
                loss.judge(session);
                session.reach(DrillSettings.operations(rate) / 2);
                loss.judgeFunds(session);
                session.judge();
                return Summary.print(name, session, console);
            }
        });
    }
}
