package io.unidatum.exchange.drills.judge;

import io.unidatum.exchange.drills.exchange.Await;
import io.unidatum.exchange.drills.fix.FixClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import quickfix.Message;
import quickfix.field.ClOrdID;
import quickfix.field.ExecID;
import quickfix.field.MsgSeqNum;
import quickfix.field.MsgType;
import quickfix.field.OrdStatus;
import quickfix.field.PossDupFlag;
import quickfix.field.Side;
import quickfix.field.TimeInForce;

/**
 * Places FIX orders until it is stopped or disconnected. Its session must then resume, and resend every report already
 * received with the same sequence number. Not thread safe.
 */
public final class FixWitness {
    private static final long ACCOUNT = 1_089;
    private static final Duration RECOVERY_TIMEOUT = Duration.ofSeconds(60);
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(20);

    private final InetSocketAddress gateway;
    private final FixClient client = FixClient.ofTestAccount(ACCOUNT, this::onMessage);
    private final Map<Integer, String> reports = new TreeMap<>();
    private final Map<Integer, String> resent = new TreeMap<>();
    private final Thread thread = new Thread(this::trade, "fix-witness");
    private volatile boolean isStopped;
    private boolean isRewound;
    private boolean isOrderClosed;

    /** Logs on and starts placing orders. */
    public FixWitness(final InetSocketAddress gateway) throws IOException {
        this.gateway = gateway;
        client.logOn(gateway);
        thread.setDaemon(true);
        thread.start();
    }

    /** Logs on again, verifies the resent reports and returns any violations. */
    public List<String> judge() throws IOException, InterruptedException {
        isStopped = true;
        thread.join();
        try (client) {
            client.rewind();
            isRewound = true;
            Await.until("the FIX session goes on", RECOVERY_TIMEOUT, this::logsOn);
        }
        final List<String> wrong = new ArrayList<>();
        if (reports.isEmpty()) {
            wrong.add("the client had no report");
        }
        reports.forEach((number, report) -> {
            if (!report.equals(resent.get(number))) {
                wrong.add("message " + number + " was " + report + ", and is now " + resent.get(number));
            }
        });
        return wrong;
    }

    public int reports() {
        return reports.size();
    }

    /** Sends IOC orders far from the market, which neither trade nor rest. */
    private void trade() {
        try {
            while (!isStopped) {
                final Message order =
                        FixClient.limitOrder(Long.toString(System.nanoTime()), "DECUSD", Side.BUY, "1", "1");
                order.setChar(TimeInForce.FIELD, TimeInForce.IMMEDIATE_OR_CANCEL);
                isOrderClosed = false;
                client.send(order);
                client.readUntil(() -> isOrderClosed || isStopped);
                LockSupport.parkNanos(PAUSE_NS);
            }
        } catch (final IOException ex) {
            // A disconnect is expected during the fault.
        }
    }

    private boolean logsOn() throws IOException {
        final int before = client.logons();
        try {
            client.logOn(gateway);
            return true;
        } catch (final IOException ex) {
            // The gateway may refuse a logon while it recovers, but a resend that breaks off is a failure.
            if (client.logons() > before) {
                throw ex;
            }
            return false;
        }
    }

    private void onMessage(final Message message) {
        final String status = FixClient.field(message, OrdStatus.FIELD);
        isOrderClosed = !List.of("", "0", "A").contains(status);
        if (!FixClient.field(message.getHeader(), MsgType.FIELD).equals(MsgType.EXECUTION_REPORT)) {
            return;
        }
        final int number = Integer.parseInt(FixClient.field(message.getHeader(), MsgSeqNum.FIELD));
        final String report = "report " + FixClient.field(message, ExecID.FIELD) + " of order "
                + FixClient.field(message, ClOrdID.FIELD) + " with status " + status;
        if (!isRewound) {
            reports.put(number, report);
        } else if (FixClient.field(message.getHeader(), PossDupFlag.FIELD).equals("Y")) {
            resent.put(number, report);
        }
    }
}
