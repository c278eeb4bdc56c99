package io.unidatum.exchange.system;

import static io.unidatum.exchange.system.BankPayers.CLERKS_ASSET;
import static io.unidatum.exchange.system.BankPayers.CUSTODIANS_ASSET;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.driver.RestDriver;
import io.unidatum.exchange.driver.RestRequest;
import io.unidatum.exchange.driver.RestResponse;
import io.unidatum.exchange.testing.Needs;
import io.unidatum.exchange.testing.Slow;
import io.unidatum.exchange.testing.Tool;
import io.unidatum.exchange.testing.property.Seeds;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Interleaves requests, repetitions, cancels, blocks, operators' endings and restarts, for every kind of payer. The
 * chains and the bank then say what was paid. Each withdrawal must be paid once and debited, or unpaid and refunded.
 */
@Slow
@UsesSharedExchange
@Needs(Tool.ANVIL)
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class MoneyLeavesOnceTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(120);
    private static final String WITHDRAWALS = "/api/v1/account/withdrawals";
    private static final String TRANSFERS = "/api/v1/account/transfers";
    private static final List<Long> ACCOUNTS = List.of(1071L, 1072L);
    private static final List<String> CHAIN_ASSETS = List.of("DEC", "ETH");
    private static final List<String> ASSETS = List.of("DEC", "ETH", CUSTODIANS_ASSET, CLERKS_ASSET);
    private static final List<List<String>> RESTARTS =
            List.of(List.of("ledger", "ledger-1"), List.of("gateway"), List.of("vault"));
    private static final int STEPS_BETWEEN_RESTARTS = 60;

    private final Random random = Seeds.random();
    private final RunningExchange exchange;
    private final BankPayers bank;
    private final List<Accepted> withdrawals = new ArrayList<>();
    private final List<Accepted> transfers = new ArrayList<>();
    private final Map<Long, String> subAccounts = new HashMap<>();
    private final Set<Long> blocked = new HashSet<>();
    private final Set<String> disabled = new HashSet<>();
    private final Set<String> stopped = new HashSet<>();
    private int keys;

    /** A request of one whole unit, and the id of its outcome. */
    private record Accepted(long account, String path, String key, ObjectNode body, String id) {
        String asset() {
            return body.path("asset").asText();
        }
    }

    MoneyLeavesOnceTest(final RunningExchange exchange) {
        this.exchange = exchange;
        bank = new BankPayers(exchange, ACCOUNTS);
    }

    @Test
    void shouldPayAndDebitOnceOrRefund() throws IOException {
        setUp();
        final Map<String, BigDecimal> expected = balances();
        try {
            for (final List<String> processes : RESTARTS) {
                for (int i = 0; i < STEPS_BETWEEN_RESTARTS; i++) {
                    step();
                }
                restart(processes);
            }
        } finally {
            reopen();
        }
        CHAIN_ASSETS.forEach(this::stopBeforeTheSignature);
        settle();
        withdrawals.forEach(this::repeat);
        transfers.forEach(this::repeat);

        for (final Accepted withdrawal : withdrawals) {
            final JsonNode row = read(withdrawal);
            final boolean isCompleted = row.path("status").asText().equals("completed");
            assertThat(payments(withdrawal)).as("payments of %s", row).isEqualTo(isCompleted ? 1 : 0);
            if (isCompleted) {
                debit(
                        expected,
                        withdrawal,
                        BigDecimal.ONE.add(new BigDecimal(row.path("fee").asText())));
            }
        }
        transfers.forEach(transfer -> debit(expected, transfer, BigDecimal.ONE));
        assertThat(balances()).isEqualTo(expected);
    }

    private void setUp() {
        for (final String asset : List.of(CUSTODIANS_ASSET, CLERKS_ASSET)) {
            admin("create-asset " + (70 + ASSETS.indexOf(asset)) + " " + asset + " --decimals 2");
            admin("withdrawal-rules " + asset + " --fee 0.5 --minimum 1 --enable");
            ACCOUNTS.forEach(
                    account -> admin("deposit " + account + " " + asset + " 1000 --id once-" + asset + account));
        }
        for (final long account : ACCOUNTS) {
            final RestResponse created =
                    post(account, "/api/v1/account/sub-accounts", "sub", object().put("name", "once"));
            subAccounts.put(account, created.text("account"));
            await().until(() -> balances().containsKey(account + " " + CLERKS_ASSET));
        }
    }

    private void step() {
        final long account = pick(ACCOUNTS);
        final String asset = pick(ASSETS);
        switch (withdrawals.isEmpty() ? 0 : random.nextInt(20)) {
            case 0, 1, 2, 3, 4 -> withdraw(account, asset);
            case 5 -> transfer(account, asset);
            case 6, 7 -> repeat(pick(withdrawals));
            case 8, 9, 10 -> cancel(recent());
            case 11, 12 -> fail(recent());
            case 13 -> block(account);
            case 14 -> disable(asset);
            case 15 -> reopen();
            case 16 -> list();
            case 17 -> bank.pay();
            case 18 -> bank.report();
            default -> bank.confirmCancels();
        }
    }

    private Accepted withdraw(final long account, final String asset) {
        final int number = ++keys;
        final ObjectNode body = object().put("asset", asset).put("address", address(asset, number));
        final Accepted accepted = request(account, WITHDRAWALS, "once-" + number, body);
        if (accepted != null) {
            withdrawals.add(accepted);
        }
        return accepted;
    }

    private void transfer(final long account, final String asset) {
        final ObjectNode body = object().put("asset", asset)
                .put("from_account", Long.toString(account))
                .put("to_account", subAccounts.get(account));
        final Accepted accepted = request(account, TRANSFERS, "once-" + ++keys, body);
        if (accepted != null) {
            transfers.add(accepted);
        }
    }

    /** Sends a request, in some cases after a refusal under the same key. Returns null if a rule refuses it. */
    private Accepted request(final long account, final String path, final String key, final ObjectNode body) {
        if (random.nextInt(4) == 0) {
            assertThat(post(account, path, key, body.deepCopy().put("amount", "90000000000"))
                            .isOk())
                    .isFalse();
        }
        final RestResponse response = post(account, path, key, body.put("amount", "1"));
        if (!response.isOk()) {
            assertThat(response.errorCode()).isIn("ACCOUNT_BLOCKED", "WITHDRAWALS_DISABLED", "TOO_MANY_WITHDRAWALS");
            return null;
        }
        return new Accepted(account, path, key, body, idOf(response));
    }

    private void repeat(final Accepted first) {
        final RestResponse same = post(first.account(), first.path(), first.key(), first.body());
        assertThat(idOf(same)).as("the repetition of %s: %s", first, same).isEqualTo(first.id());

        final ObjectNode other = first.body().deepCopy().put("amount", "2");
        assertThat(post(first.account(), first.path(), first.key(), other).errorCode())
                .isEqualTo("REQUEST_ID_REUSED");
    }

    private void cancel(final Accepted withdrawal) {
        final RestResponse response = call(RestRequest.of("DELETE", WITHDRAWALS + "/" + withdrawal.id(), null)
                .as(withdrawal.account()));
        assertThat(response.status()).as(response.error()).isIn(200, 202, 409);
        if (response.isOk()) {
            stopped.add(withdrawal.id());
        }
    }

    /** Requests a refund as an operator, without asking the payer. The command may refuse. */
    private void fail(final Accepted withdrawal) {
        final String output = SharedExchange.attempt(exchange, "end-withdrawal", withdrawal.id(), "--failed");
        if (output.contains("is stopped")) {
            stopped.add(withdrawal.id());
        }
    }

    private void block(final long account) {
        admin(random.nextBoolean() ? "kill-switch " + account : "set-account " + account + " --status blocked");
        blocked.add(account);
    }

    private void disable(final String asset) {
        admin("withdrawal-rules " + asset + " --disable");
        disabled.add(asset);
    }

    private void reopen() {
        blocked.forEach(account -> admin("set-account " + account + " --status active"));
        disabled.forEach(asset -> admin("withdrawal-rules " + asset + " --enable"));
        blocked.clear();
        disabled.clear();
    }

    private void list() {
        final List<String> payable = bank.list();
        assertThat(withdrawals)
                .as("the withdrawals that a clerk or the custodian is told to pay")
                .filteredOn(each -> payable.contains(each.id()))
                .noneMatch(each -> CHAIN_ASSETS.contains(each.asset())
                        || blocked.contains(each.account())
                        || disabled.contains(each.asset())
                        || stopped.contains(each.id()));
    }

    private void restart(final List<String> names) {
        final Map<String, Long> before = exchange.processes().all();
        exchange.processes().kill(names);
        names.forEach(name -> exchange.processes().awaitRestart(name, before.get(name), TIMEOUT));
        await().atMost(TIMEOUT).until(exchange::isHealthy);
    }

    /** Nothing can be signed while the chain's node is frozen, so a block or cancel in that time must hold. */
    private void stopBeforeTheSignature(final String asset) {
        settle();
        final long node = exchange.processes().pid(asset.equals("DEC") ? "decoin-devnet" : "ethereum-devnet");
        final Accepted ofBlocked;
        final Accepted cancelled;
        exchange.processes().freeze(node, true);
        try {
            ofBlocked = withdraw(ACCOUNTS.get(0), asset);
            cancelled = withdraw(ACCOUNTS.get(1), asset);
            block(ofBlocked.account());
            cancel(cancelled);
        } finally {
            exchange.processes().freeze(node, false);
        }
        final Accepted later = withdraw(ACCOUNTS.get(1), asset);
        await().atMost(TIMEOUT).until(() -> read(later).path("status").asText().equals("completed"));

        assertThat(read(ofBlocked).path("reason").asText()).isEqualTo("the account is blocked");
        assertThat(read(cancelled).path("reason").asText()).isEqualTo("cancelled by the customer");
        reopen();
    }

    /** Lets every payer finish its work. */
    private void settle() {
        await().atMost(TIMEOUT).pollInSameThread().until(() -> {
            list();
            while (bank.pay() || bank.report()) {
                // Each call does one payment's step.
            }
            bank.confirmCancels();
            final List<Accepted> open = withdrawals.stream()
                    .filter(each -> read(each).path("ended_at").isNull())
                    .toList();
            open.stream()
                    .filter(each -> !CHAIN_ASSETS.contains(each.asset()) && stopped.contains(each.id()))
                    .forEach(each -> bank.confirmUnpaid(each.id()));
            return open.isEmpty();
        });
    }

    /** Counts the payments of a withdrawal by the bank and by its chain. */
    private long payments(final Accepted withdrawal) throws IOException {
        final String address = withdrawal.body().path("address").asText();
        final BigDecimal onChain =
                switch (withdrawal.asset()) {
                    case "DEC" ->
                        BigDecimal.valueOf(
                                exchange.decoin()
                                        .get("/balance/" + address)
                                        .path("balance")
                                        .asLong(),
                                8);
                    case "ETH" ->
                        new BigDecimal(exchange.ethereum().orElseThrow().balance(address, false), 18);
                    default -> BigDecimal.ZERO;
                };
        return onChain.longValueExact() + bank.payments(withdrawal.id());
    }

    /** Returns what is available, by account and asset. */
    private Map<String, BigDecimal> balances() {
        final Map<String, BigDecimal> balances = new HashMap<>();
        for (final long account : ACCOUNTS) {
            for (final JsonNode row : get(account, "/api/v1/account/balance").path("balances")) {
                balances.put(
                        account + " " + row.path("asset").asText(),
                        new BigDecimal(row.path("available").asText()).setScale(8));
            }
        }
        return balances;
    }

    private static void debit(final Map<String, BigDecimal> balances, final Accepted request, final BigDecimal amount) {
        balances.merge(request.account() + " " + request.asset(), amount, BigDecimal::subtract);
    }

    /** Returns an address that only one withdrawal has. */
    private static String address(final String asset, final int number) {
        final String iban = "37040044%010d".formatted(number);
        // The check digits follow from the number, the country's letters as digits, and two zeros.
        final int check =
                98 - new BigInteger(iban + "131400").mod(BigInteger.valueOf(97)).intValue();
        return switch (asset) {
            case "DEC" -> "DEC7e57%036x".formatted(number);
            case "ETH" -> "0x7e57%036x".formatted(number);
            default -> "DE%02d%s".formatted(check, iban);
        };
    }

    private Accepted recent() {
        return pick(withdrawals.subList(Math.max(0, withdrawals.size() - 3), withdrawals.size()));
    }

    private <T> T pick(final List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static String idOf(final RestResponse response) {
        return response.body()
                .path(response.body().has("transfer_id") ? "transfer_id" : "withdrawal_id")
                .asText();
    }

    private JsonNode read(final Accepted withdrawal) {
        return get(withdrawal.account(), WITHDRAWALS + "/" + withdrawal.id());
    }

    private JsonNode get(final long account, final String path) {
        return call(RestRequest.of("GET", path, null).as(account)).body();
    }

    private RestResponse post(final long account, final String path, final String key, final ObjectNode body) {
        return call(RestRequest.of("POST", path, body.toString()).as(account).withIdempotencyKey(key));
    }

    /** Repeats a request until it has an outcome, as a customer's program does. */
    private RestResponse call(final RestRequest request) {
        final RestDriver rest = new RestDriver(
                exchange.http(), exchange.host(), exchange.ports().rest(0), TIMEOUT);
        return await().atMost(TIMEOUT)
                .pollDelay(Duration.ZERO)
                .ignoreException(UncheckedIOException.class)
                .until(() -> rest.call(request), response -> !response.isTransient());
    }

    private void admin(final String command) {
        SharedExchange.admin(exchange, command.split(" "));
    }

    private static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }
}
