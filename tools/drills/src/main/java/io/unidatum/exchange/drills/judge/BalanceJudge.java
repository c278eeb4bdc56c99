package io.unidatum.exchange.drills.judge;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.anvil.EthereumDevnet;
import io.unidatum.exchange.drills.load.DepositTarget;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Compares the ledger's credits with the amounts that deposit addresses actually received. The amount received is an
 * address's balance, plus what its own transactions spent, minus the ether that the exchange sent it for gas. This
 * calculation uses neither traces nor the exchange's records. No reorg may occur while the judge is in use.
 */
public final class BalanceJudge {
    private static final String BALANCE_OF = "0x70a08231" + "0".repeat(24);

    private final EthereumDevnet node;
    private final Set<String> customers = new HashSet<>();
    private final Map<String, BigInteger> netOutflows = new HashMap<>();
    private long height;

    /**
     * Creates a judge that treats the node's prefunded accounts as the customers. Ether from any other sender counts as
     * gas funding by the exchange.
     */
    public BalanceJudge(final EthereumDevnet node) throws IOException {
        this.node = node;
        node.call("eth_accounts").forEach(account -> customers.add(key(account.asText(), null)));
    }

    /**
     * Lists the targets that are credited wrongly.
     *
     * @param credited the ledger's sums, by {@link DepositTarget#key}.
     * @param held the keys that have a held deposit.
     */
    public List<String> violations(
            final List<DepositTarget> targets, final Map<String, Long> credited, final Set<String> held)
            throws IOException {
        final Map<String, Long> received = received(targets);
        final List<String> wrong = new ArrayList<>();
        for (final DepositTarget target : targets) {
            final long chain = received.get(target.key());
            final long ledger = credited.getOrDefault(target.key(), 0L);
            final boolean isHeld = held.contains(target.key());
            final boolean isRight =
                    switch (target.credit()) {
                        case ALL -> ledger == chain;
                        case ALL_OR_HELD -> ledger == chain || ledger < chain && isHeld;
                        case AT_MOST -> ledger <= chain;
                        case NONE -> ledger == 0 && (chain == 0 || isHeld);
                    };
            if (!isRight) {
                wrong.add(target + " has received " + chain + " and is credited " + ledger
                        + (isHeld ? ", with a held deposit" : ""));
            }
        }
        credited.keySet().stream()
                .filter(key -> !received.containsKey(key))
                .forEach(key -> wrong.add("account " + key + " is credited, but nothing was sent to it"));
        return wrong;
    }

    /** Returns each target's total receipts up to the chain tip, in ledger units, by {@link DepositTarget#key}. */
    Map<String, Long> received(final List<DepositTarget> targets) throws IOException {
        final long newest = number(node.call("eth_blockNumber")).longValue();
        while (height < newest) {
            readBlock(height + 1);
            height++;
        }
        final Map<String, Long> received = new HashMap<>();
        for (final DepositTarget target : targets) {
            final BigInteger spent =
                    netOutflows.getOrDefault(key(target.address(), target.contract()), BigInteger.ZERO);
            received.put(target.key(), target.amount(balance(target).add(spent)));
        }
        return received;
    }

    private BigInteger balance(final DepositTarget target) throws IOException {
        if (target.contract() == null) {
            return number(node.call("eth_getBalance", target.address(), hex(height)));
        }
        final String data = BALANCE_OF + target.address().substring(2);
        return number(node.call("eth_call", Map.of("to", target.contract(), "data", data), hex(height)));
    }

    private void readBlock(final long number) throws IOException {
        final JsonNode transactions =
                node.call("eth_getBlockByNumber", hex(number), true).path("transactions");
        final JsonNode receipts = node.call("eth_getBlockReceipts", hex(number));
        for (int i = 0; i < transactions.size(); i++) {
            if (!customers.contains(key(transactions.get(i).path("from").asText(), null))) {
                add(transactions.get(i), receipts.get(i));
            }
        }
    }

    private void add(final JsonNode transaction, final JsonNode receipt) {
        final String sender = transaction.path("from").asText();
        final BigInteger fee = number(receipt.path("gasUsed")).multiply(number(receipt.path("effectiveGasPrice")));
        final BigInteger value =
                number(receipt.path("status")).signum() > 0 ? number(transaction.path("value")) : BigInteger.ZERO;
        netOutflows.merge(key(sender, null), value.add(fee), BigInteger::add);
        netOutflows.merge(key(transaction.path("to").asText(), null), value.negate(), BigInteger::add);
        for (final JsonNode transfer : receipt.path("logs")) {
            netOutflows.merge(
                    key(sender, transfer.path("address").asText()), number(transfer.path("data")), BigInteger::add);
        }
    }

    private static String key(final String address, final String contract) {
        return (address + " " + contract).toLowerCase(Locale.ROOT);
    }

    private static String hex(final long number) {
        return "0x" + Long.toHexString(number);
    }

    private static BigInteger number(final JsonNode hex) {
        return new BigInteger(hex.asText().substring(2), 16);
    }
}
