package io.unidatum.exchange.custody.trial;

import io.unidatum.exchange.network.Block;
import io.unidatum.exchange.network.Change;
import io.unidatum.exchange.network.NetworkAsset;
import io.unidatum.exchange.network.NodeException;
import io.unidatum.exchange.network.ethereum.EthereumBalances;
import io.unidatum.exchange.runtime.Finding;
import io.unidatum.exchange.runtime.Finding.Verdict;
import java.math.BigInteger;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The part of {@link EthereumTrial} that compares the fees computed from receipts with their senders' balances. A
 * sweep's fee counts towards the backing of its address's later deposits: one that is too low holds honest deposits,
 * and one that is too high could back a false one.
 */
final class FeeTrial {
    private static final int SENDERS_PER_BLOCK = 4;

    private final EthereumBalances balances;
    private final NetworkAsset coin;
    private int agreeing;
    private int differing;
    private String example;

    FeeTrial(final EthereumBalances balances, final NetworkAsset coin) {
        this.balances = balances;
        this.coin = coin;
    }

    void compare(final Block block) throws NodeException {
        final Map<String, BigInteger> expected = spending(block);
        // The ends of a block belong to trading bots and to its builder, whose balances change in unusual ways.
        final List<String> sample = expected.keySet().stream()
                .skip(Math.max(0, expected.size() - SENDERS_PER_BLOCK) / 2)
                .limit(SENDERS_PER_BLOCK)
                .toList();
        final Map<String, BigInteger> before = balances.at(sample, coin, block.height() - 1);
        final Map<String, BigInteger> after = balances.at(sample, coin, block.height());
        for (final String sender : sample) {
            final BigInteger spent = before.get(sender).subtract(after.get(sender));
            if (spent.equals(expected.get(sender))) {
                agreeing++;
            } else {
                differing++;
                example = sender + " spent " + coin.text(spent) + " in block " + block.height() + ", not "
                        + coin.text(expected.get(sender));
            }
        }
    }

    /** A wrong formula affects every sender. A few may differ anyway, such as those whose fees a sponsor pays. */
    Finding finding(final String what) {
        final int compared = agreeing + differing;
        if (compared == 0) {
            return new Finding(Verdict.BEWARE, what, "no fee could be compared with its sender's balance: try again");
        }
        if (differing == 0) {
            return new Finding(Verdict.OK, what, agreeing + " fees agree with their senders' balances");
        }
        final String detail = differing + " of " + compared + " fees differ from what their senders paid: " + example;
        return differing < agreeing
                ? new Finding(Verdict.BEWARE, what, detail)
                : new Finding(Verdict.FAILED, what, detail + ". This chain's fees are not supported");
    }

    /**
     * Returns how much of the coin each plain sender should have lost. Like the exchange's own addresses, these pay a
     * fee to transfer something. They receive none of the coin in the block, and have no transaction in doubt.
     */
    private Map<String, BigInteger> spending(final Block block) {
        final Set<List<String>> transfers = block.changes().stream()
                .filter(change -> !change.isFee() && change.units().signum() < 0)
                .map(change -> List.of(change.transaction(), change.address()))
                .collect(Collectors.toSet());
        final Map<String, BigInteger> spending = new LinkedHashMap<>();
        block.changes().stream()
                .filter(change -> change.isFee() && change.units().signum() < 0)
                .forEach(fee -> spending.put(fee.address(), BigInteger.ZERO));
        block.doubts().forEach(doubt -> spending.remove(doubt.sender()));
        for (final Change change : block.changes()) {
            if (!change.asset().equals(coin.asset())) {
                continue;
            }
            if (change.units().signum() > 0 || !transfers.contains(List.of(change.transaction(), change.address()))) {
                spending.remove(change.address());
            } else {
                spending.computeIfPresent(change.address(), (sender, sum) -> sum.subtract(change.units()));
            }
        }
        return spending;
    }
}
