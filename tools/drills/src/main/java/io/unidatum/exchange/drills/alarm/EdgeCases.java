package io.unidatum.exchange.drills.alarm;

import io.unidatum.exchange.drills.fault.Kill;
import io.unidatum.exchange.drills.fault.LowFileLimit;
import io.unidatum.exchange.driver.FreePorts;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;

/** Alert cases for gateway, market data, mail and Redis outages, and for file descriptor and heap exhaustion. */
final class EdgeCases {
    private static final String MARKET_DATA = "market-data";

    private static final String GATEWAY = "gateway";
    private static final String JVM = "EXCHANGE_JAVA_OPTS";
    private static final int CLIENTS = 16;
    private static final String QUEUE_MESSAGE = "INSERT INTO people.message (recipient, subject, body, expires_at)"
            + " VALUES ('ann@example.com', 'Drill', '', now() + interval '1 hour')";

    private EdgeCases() {}

    static AlarmCase deadEdges() {
        final AtomicReference<SideProcess> secondAccounts = new AtomicReference<>();
        return AlarmCase.when(
                        "kill -9 of gateway, market data and both instances of accounts",
                        target -> {
                            startAndWatch(target, SideProcess.webhooks(target));
                            secondAccounts.set(SideProcess.secondAccounts(target));
                            startAndWatch(target, secondAccounts.get());
                            secondAccounts.get().kill();
                            target.begin(new Kill(
                                    target.exchange(), "the only ones", List.of(GATEWAY, MARKET_DATA, "accounts")));
                        },
                        "GatewayDown",
                        "MarketDataDown",
                        "AccountsDown",
                        "WebhooksStalled",
                        "ProcessesDown",
                        "AllInstancesDown")
                .follow("check its log and start it again", target -> {
                    target.healLast();
                    secondAccounts.get().begin();
                });
    }

    static AlarmCase deadMailServer() {
        return AlarmCase.when(
                        "an instance of accounts has a mail server that does not run",
                        target -> {
                            final String server = "smtp://127.0.0.1:" + FreePorts.contiguous(1);
                            startAndWatch(
                                    target, SideProcess.secondAccounts(target).with("MAIL_SERVER", server));
                            PostgresCases.execute(target, QUEUE_MESSAGE);
                        },
                        "MailNotSent")
                .follow("correct the server or the settings", AlarmTestExchange::heal);
    }

    private static void startAndWatch(final AlarmTestExchange target, final SideProcess process) throws IOException {
        target.begin(process);
        target.awaitHealthField(process::health, "/status", "UP");
        process.watch();
    }

    static AlarmCase deadRedis() {
        return AlarmCase.when("kill -9 of Redis", target -> target.killOnly("redis"), "RedisDown")
                .follow("start Redis", AlarmTestExchange::heal);
    }

    static AlarmCase crashLoop() {
        return AlarmCase.when(
                        "market data is killed three times, and restarts each time",
                        EdgeCases::crashRepeatedly,
                        "FrequentRestarts")
                .follow("read its log before each start", target -> target.awaitLogged(MARKET_DATA, "state=started"))
                .lingers("FrequentRestarts");
    }

    private static void crashRepeatedly(final AlarmTestExchange target) {
        for (int crash = 0; crash < 3; crash++) {
            target.killOnly(MARKET_DATA);
            final long killedMs = System.currentTimeMillis();
            target.heal();
            target.prometheus().awaitResult("process_start_time_seconds{job='market-data'} * 1000 > " + killedMs);
        }
    }

    static AlarmCase fewFiles() {
        return AlarmCase.when(
                        "market data may open hardly any more files",
                        target -> target.begin(new LowFileLimit(target.exchange(), MARKET_DATA)),
                        "FilesRunOut")
                .follow("raise the limit of open files", AlarmTestExchange::heal);
    }

    static AlarmCase smallHeap() {
        return AlarmCase.when(
                        "the gateway's heap has hardly any room for new objects, under a flood of orders",
                        target -> {
                            target.restartGateway(Map.of(JVM, "-XX:+UseSerialGC -Xmn1m"));
                            target.begin(new OrderFlood(target.exchange(), CLIENTS));
                        },
                        "LongCollections")
                .follow(
                        "give the process more heap",
                        target -> target.restart(GATEWAY, Map.of(JVM, "-XX:+UseSerialGC -Xmn64m")));
    }
}
