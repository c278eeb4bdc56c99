package io.unidatum.exchange.drills.load;

import io.unidatum.exchange.anvil.EthereumDevnet;
import io.unidatum.exchange.drills.exchange.LedgerQueries;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

/**
 * Simulates customers who deposit and withdraw ether and tokens alternately, with a distinct amount each time. Requests
 * are retried until they succeed.
 */
public final class ChainLoad implements Callable<Void> {
    private static final int FIRST_ACCOUNT = 1001;
    private static final int ACCOUNTS = NonStandardDeposits.FIRST_ACCOUNT - FIRST_ACCOUNT;
    private static final BigInteger OUTSIDE = new BigInteger("5eed000000000000000000000000000000000000", 16);
    private static final long SMALLEST = 100_000_000;
    private static final long STEP = 100;
    private static final long CENT = 1_000_000;
    private static final long PAUSE_MS = 200;

    private final EthereumDevnet node;
    private final List<Transfer> transfers = new ArrayList<>();
    private final Map<String, Transfer> deposits = new HashMap<>();
    private final Map<Long, String> addresses = new HashMap<>();
    private RunningExchange exchange;
    private int sent;

    /**
     * An amount that an account deposits and then withdraws to a unique address.
     *
     * @param amount the amount in units of 10<sup>-8</sup>.
     */
    public record Transfer(long account, String asset, long amount, String outside) {
        public boolean isEther() {
            return "ETH".equals(asset);
        }

        /** Returns the amount in the asset's on-chain units. */
        public BigInteger units() {
            return BigDecimal.valueOf(amount, 8)
                    .movePointRight(isEther() ? 18 : 6)
                    .toBigIntegerExact();
        }
    }

    public ChainLoad(final RunningExchange exchange, final EthereumDevnet node, final int count) {
        this.exchange = exchange;
        this.node = node;
        for (int i = 0; i < count; i++) {
            transfers.add(new Transfer(
                    FIRST_ACCOUNT + i / 2 % ACCOUNTS,
                    i % 2 == 0 ? "ETH" : "USD",
                    SMALLEST + (i % 2 == 0 ? STEP * i : CENT * (i % 100)),
                    "0x" + OUTSIDE.add(BigInteger.valueOf(i)).toString(16)));
        }
    }

    public List<Transfer> transfers() {
        return transfers;
    }

    /** Returns the deposits currently on chain, by transaction id. */
    public Map<String, Transfer> onChain() throws IOException {
        final Map<String, Transfer> there = new HashMap<>();
        for (final Map.Entry<String, Transfer> each : deposits.entrySet()) {
            if (node.call("eth_getTransactionReceipt", each.getKey()).hasNonNull("blockNumber")) {
                there.put(each.getKey(), each.getValue());
            }
        }
        return there;
    }

    @Override
    public Void call() throws IOException, InterruptedException {
        send(transfers.size());
        return null;
    }

    /** Sends deposits and withdrawals until {@code count} of each have been sent in total. */
    public void send(final int count) throws IOException, InterruptedException {
        for (; sent < count; sent++) {
            TimeUnit.MILLISECONDS.sleep(PAUSE_MS);
            deposit(transfers.get(sent));
            withdraw(transfers.get(sent));
        }
    }

    /** Switches to a promoted site, resubmits the withdrawals that it lacks, and sends the remaining transfers. */
    public void resumeAt(final RunningExchange site) throws IOException, InterruptedException, SQLException {
        exchange = site;
        final Map<String, String> known =
                new LedgerQueries(site).pairs("SELECT lower(address), state FROM withdrawals");
        transfers.stream()
                .limit(sent)
                .filter(each -> !known.containsKey(each.outside()))
                .forEach(this::withdraw);
        send(transfers.size());
    }

    /** Sends a deposit, for the first time or because the chain has dropped it. */
    public void deposit(final Transfer transfer) throws IOException {
        final String address = addresses.computeIfAbsent(transfer.account(), account -> address(exchange, account));
        deposits.put(
                transfer.isEther() ? node.pay(address, transfer.units()) : node.mint(address, transfer.units()),
                transfer);
    }

    /** Returns the distinct combinations of address and asset that were sent deposits. */
    public List<DepositTarget> targets() {
        return deposits.values().stream()
                .map(each -> new DepositTarget(
                        each.account(),
                        addresses.get(each.account()),
                        each.asset(),
                        each.isEther() ? null : EthereumDevnet.TOKEN,
                        DepositTarget.Credit.ALL))
                .distinct()
                .toList();
    }

    /** Requests an account's deposit address. */
    public static String address(final RunningExchange exchange, final long account) {
        return FundsRequests.address(exchange, account, "ETH");
    }

    private void withdraw(final Transfer transfer) {
        FundsRequests.withdraw(exchange, transfer.account(), transfer.asset(), transfer.amount(), transfer.outside());
    }
}
