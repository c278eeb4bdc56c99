package io.unidatum.exchange.drills.load;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.driver.RestResponse;
import io.unidatum.exchange.runtime.Unchecked;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Sends DEC deposits and withdrawals for test accounts, one at a time. It records every deposit that the node may have
 * accepted and every acknowledged withdrawal. An in-doubt withdrawal is retried with the same idempotency key.
 */
public final class FundsLoad implements AutoCloseable {
    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final int CREATED = 201;
    private static final int FIRST_SPARE_ACCOUNT = 1_081;
    private static final int SPARE_ACCOUNTS = 5;
    private static final long SLOW_PAUSE_MS = 500;

    /**
     * A deposit that was sent.
     *
     * @param amount in base units.
     */
    public record Deposit(String transactionId, long account, long amount) {}

    /**
     * An acknowledged withdrawal.
     *
     * @param amount the amount in base units.
     * @param address the destination, which is unique to this withdrawal.
     */
    public record Withdrawal(String withdrawalId, long account, long amount, String address) {}

    private final RunningExchange exchange;
    private final int firstAccount;
    private final int accounts;
    private final long seed;
    private final Random random;
    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
    private final Map<Long, String> addresses = new HashMap<>();
    private final Map<String, Deposit> deposits = new ConcurrentHashMap<>();
    private final Map<String, Withdrawal> withdrawals = new ConcurrentHashMap<>();
    private final Map<String, Integer> refusals = new ConcurrentHashMap<>();
    private ObjectNode unanswered;
    private long unansweredAccount;

    /** Creates the load without starting it. */
    public FundsLoad(final RunningExchange exchange, final int firstAccount, final int accounts, final long seed) {
        this.exchange = exchange;
        this.firstAccount = firstAccount;
        this.accounts = accounts;
        this.seed = seed;
        random = new Random(seed);
    }

    /** Starts a low-rate load on accounts that do not trade. */
    public static FundsLoad beside(final RunningExchange exchange, final long seed) {
        final FundsLoad load = new FundsLoad(exchange, FIRST_SPARE_ACCOUNT, SPARE_ACCOUNTS, seed);
        load.start(SLOW_PAUSE_MS);
        return load;
    }

    public long seed() {
        return seed;
    }

    /** Starts sending deposits and withdrawals, with the given pause between them. */
    public void start(final long pauseMillis) {
        clock.scheduleWithFixedDelay(this::next, 0, pauseMillis, TimeUnit.MILLISECONDS);
    }

    /** Stops after the current request, and makes a final attempt to resolve any in-doubt withdrawal. */
    public void stop() {
        clock.shutdown();
        Unchecked.await(() -> {
            if (!clock.awaitTermination(60, TimeUnit.SECONDS)) {
                throw new IllegalStateException("a deposit or withdrawal request did not finish");
            }
        });
        if (unanswered != null) {
            sendPendingWithdrawal();
        }
    }

    /** Returns a live view of the deposits that the node may have accepted, by transaction id. */
    public Map<String, Deposit> deposits() {
        return deposits;
    }

    /** A live view of the withdrawals that were acknowledged, by id. */
    public Map<String, Withdrawal> withdrawals() {
        return withdrawals;
    }

    /** Returns a one-line summary of the deposits, withdrawals and rejections. */
    public String summary() {
        return "deposits sent " + deposits.size() + ", withdrawals acknowledged " + withdrawals.size() + ", refused "
                + refusals;
    }

    @Override
    public void close() {
        clock.shutdownNow();
    }

    private void next() {
        try {
            if (unanswered != null) {
                sendPendingWithdrawal();
            } else if (random.nextBoolean()) {
                deposit(firstAccount + random.nextInt(accounts));
            } else {
                withdraw(firstAccount + random.nextInt(accounts));
            }
        } catch (final RuntimeException ex) {
            refusals.merge(ex.getClass().getSimpleName(), 1, Integer::sum);
        }
    }

    private void deposit(final long account) {
        String address = addresses.get(account);
        if (address == null) {
            final RestResponse response = exchange.trader(account).get("/api/v1/account/deposit-address?asset=DEC");
            address = response.text("address");
            if (address.isEmpty()) {
                refusals.merge("address: " + response.errorCode(), 1, Integer::sum);
                return;
            }
            addresses.put(account, address);
        }
        final long amount = 1 + random.nextInt(1_000_000_000);
        final String id = exchange.decoin().pay(address, amount);
        if (!id.isEmpty()) {
            deposits.put(id, new Deposit(id, account, amount));
        }
    }

    private void withdraw(final long account) {
        final StringBuilder address = new StringBuilder("DEC");
        for (int i = 0; i < 40; i++) {
            address.append(Character.forDigit(random.nextInt(16), 16));
        }
        unanswered = MAPPER.createObjectNode()
                .put("asset", "DEC")
                .put(
                        "amount",
                        BigDecimal.valueOf(10_000_000 + random.nextInt(500_000_000), 8)
                                .toPlainString())
                .put("address", address.toString());
        unansweredAccount = account;
        sendPendingWithdrawal();
    }

    private void sendPendingWithdrawal() {
        // A key stays used, so it must differ from those of every earlier load, as the address does.
        final String key = unanswered.path("address").asText();
        final RestResponse response =
                exchange.trader(unansweredAccount).post("/api/v1/account/withdrawals", unanswered, key);
        if (response.status() == CREATED) {
            acknowledged(response.text("withdrawal_id"));
        } else if (response.status() < 500) {
            refusals.merge(response.errorCode(), 1, Integer::sum);
            unanswered = null;
        }
    }

    private void acknowledged(final String withdrawalId) {
        final Withdrawal withdrawal = new Withdrawal(
                withdrawalId,
                unansweredAccount,
                new BigDecimal(unanswered.path("amount").asText())
                        .movePointRight(8)
                        .longValueExact(),
                unanswered.path("address").asText());
        withdrawals.put(withdrawal.withdrawalId(), withdrawal);
        unanswered = null;
    }
}
