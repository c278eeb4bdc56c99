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
 * A FIX client that places orders until it is stopped or disconnected. Its session must then resume, and resend every
 * report already received with the same sequence number. Not thread safe.
 */
public final class FixWitness {
    private static final long ACCOUNT = 1_089;
    private static final Duration RECOVERY_TIMEOUT = Duration.ofSeconds(60);
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(20);
    /** An IOC order far from the market, which neither trades nor rests. */
    private static final String ORDER = "55=DECUSD|54=1|40=2|38=1|44=1|59=3|";

    private final FixLine line;
    private final Map<Integer, String> reports = new TreeMap<>();
    private final Thread thread = new Thread(this::trade, "fix-witness");
    private volatile boolean isStopped;

    /** Logs on and starts placing orders. */
    public FixWitness(final RunningExchange exchange) throws IOException {
        line = new FixLine(exchange.host(), exchange.ports().fix(0), ACCOUNT);
        thread.setDaemon(true);
        thread.start();
    }

    /** Logs on again, verifies the resent reports and returns any violations. */
    public List<String> judge() throws IOException, InterruptedException {
        isStopped = true;
        thread.join();
        line.close();
        final int[] first = new int[1];
        Await.until("the FIX session goes on", RECOVERY_TIMEOUT, () -> {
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
            // A disconnect is expected during the fault.
        }
    }

    /** Requests a resend of all messages before the new Logon, and returns the reports by sequence number. */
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
