package io.unidatum.exchange.drills.judge;

import io.unidatum.exchange.drills.exchange.Await;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.drills.load.FixLine;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * A FIX client that places orders until it is stopped or loses its connection. Afterwards its session must go on where
 * it was, and resend each report that the client had, under the same number. Used by one thread.
 */
public final class FixWitness {
    private static final long ACCOUNT = 1_089;
    private static final Duration BACK = Duration.ofSeconds(60);
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(20);
    /** It never trades and never rests. */
    private static final String ORDER = "55=DECUSD|54=1|40=2|38=1|44=1|59=3|";

    private final FixLine line;
    private final Map<Integer, String> reports = new TreeMap<>();
    private final Thread thread = new Thread(this::trade, "fix-witness");
    private volatile boolean isStopped;

    /** Logs on and begins. */
    public FixWitness(final RunningExchange exchange) throws IOException {
        line = new FixLine(exchange.host(), exchange.ports().fix(0), ACCOUNT);
        thread.setDaemon(true);
        thread.start();
    }

    /** Logs on again, and returns what is wrong with the session. */
    public List<String> judge() throws IOException, InterruptedException {
        isStopped = true;
        thread.join();
        line.close();
        final int[] first = new int[1];
        Await.until("the FIX session goes on", BACK, () -> {
            try {
                first[0] = number(line.logOnAgain());
                return true;
            } catch (final IOException ex) {
                return false;
            }
        });
        final List<String> wrong = new ArrayList<>();
        if (reports.isEmpty()) {
            wrong.add("the client had no report");
        }
        try (line) {
            final Map<Integer, String> resent = resent(first[0]);
            reports.forEach((number, report) -> {
                if (!report.equals(resent.get(number))) {
                    wrong.add("message " + number + " was " + report + ", and is now " + resent.get(number));
                }
            });
        }
        return wrong;
    }

    public int reports() {
        return reports.size();
    }

    private void trade() {
        try {
            while (!isStopped) {
                line.send("D", "11=" + System.nanoTime() + "|" + ORDER);
                String message;
                do {
                    message = line.read();
                    note(message, reports);
                } while (List.of("", "0", "A").contains(FixLine.field(message, 39)) && !isStopped);
                LockSupport.parkNanos(PAUSE_NS);
            }
        } catch (final IOException ex) {
            // The connection is lost, as it may be.
        }
    }

    /** What the session has before its new log-on. */
    private Map<Integer, String> resent(final int logOn) throws IOException {
        final Map<Integer, String> resent = new TreeMap<>();
        line.send("2", "7=1|16=" + (logOn - 1) + "|");
        int next = 1;
        while (next < logOn) {
            final String message = line.read();
            if (FixLine.field(message, 35).equals("2")) {
                line.skipFrom(Integer.parseInt(FixLine.field(message, 7)));
            } else if (FixLine.field(message, 43).equals("Y")) {
                note(message, resent);
                final String skippedTo = FixLine.field(message, 36);
                next = skippedTo.isEmpty() ? number(message) + 1 : Integer.parseInt(skippedTo);
            }
        }
        return resent;
    }

    private static void note(final String message, final Map<Integer, String> reports) {
        if (FixLine.field(message, 35).equals("8")) {
            reports.put(
                    number(message),
                    "report " + FixLine.field(message, 17) + " of order " + FixLine.field(message, 11) + " with status "
                            + FixLine.field(message, 39));
        }
    }

    private static int number(final String message) {
        return Integer.parseInt(FixLine.field(message, 34));
    }
}
