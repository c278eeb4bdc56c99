package io.unidatum.exchange.custody.trial;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.network.Block;
import io.unidatum.exchange.network.Change;
import io.unidatum.exchange.network.Doubt;
import io.unidatum.exchange.network.Head;
import io.unidatum.exchange.network.JsonRpc;
import io.unidatum.exchange.network.Network;
import io.unidatum.exchange.network.NetworkAsset;
import io.unidatum.exchange.network.NetworkSettings;
import io.unidatum.exchange.network.NodeException;
import io.unidatum.exchange.network.address.Addresses;
import io.unidatum.exchange.network.ethereum.EthereumBalances;
import io.unidatum.exchange.network.ethereum.EthereumPayments;
import io.unidatum.exchange.network.file.NetworkFile;
import io.unidatum.exchange.runtime.Finding;
import io.unidatum.exchange.runtime.Finding.Verdict;
import io.unidatum.exchange.runtime.Plural;
import java.math.BigInteger;
import java.net.URI;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** The part of {@link NetworkTrial} that tests an EVM node against its own recent blocks. */
final class EthereumTrial {
    private static final int BLOCKS = 16;
    private static final int ADDRESSES_PER_BLOCK = 4;
    private static final int BLOCKS_FOR_RATE = 100;
    private static final int CALLS_PER_POLL = 2;
    private static final int NO_SUCH_METHOD = -32_601;

    private final NetworkSettings settings;
    private final URI url;
    private final String what;
    private final Consumer<Finding> findings;
    private final Network node;
    private final JsonRpc rpc;
    private final EthereumBalances balances;
    private final FeeTrial fees;
    private int transactions;
    private int setAside;
    private Doubt firstDoubt;
    private int compared;
    private String uncovered;
    private String notCompared;

    EthereumTrial(final NetworkSettings settings, final URI url, final String what, final Consumer<Finding> findings) {
        this.settings = settings;
        this.url = url;
        this.what = what;
        this.findings = findings;
        node = NetworkFile.open(settings, url);
        rpc = new JsonRpc(url);
        balances = new EthereumBalances(url);
        fees = new FeeTrial(balances, settings.coin());
    }

    void run() throws NodeException {
        final Head head = node.head();
        for (final NetworkAsset asset : settings.assetsAndCoin()) {
            if (asset.contract() != null) {
                checkToken(asset);
            }
            balances.at(new Addresses(settings).deposit(1), asset, head.height());
        }
        checkGasPrice();
        checkTracer(head);
        checkBudget(head);
        // Read the oldest block first, before the node prunes its state.
        final long newest = node.head().height();
        for (long height = Math.max(1, newest - BLOCKS + 1); height <= newest; height++) {
            final Block block = node.block(height).orElseThrow(() -> new NodeException("it lacks a recent block"));
            count(block);
            try {
                compareWithBalances(block);
                fees.compare(block);
            } catch (final NodeException ex) {
                notCompared = "block " + height + " could not be compared with balances: " + ex.getMessage();
            }
        }
        reportTransactions();
        reportBalances();
        findings.accept(fees.finding(what));
    }

    private void checkGasPrice() throws NodeException {
        if (rpc.call("eth_getBlockByNumber", "latest", false).hasNonNull("baseFeePerGas")) {
            new EthereumPayments(url).price(1);
            report(Verdict.OK, "reports gas prices");
        } else {
            report(Verdict.FAILED, "its chain has no base fee (EIP-1559), which payments need");
        }
    }

    /** Checks that the trace method exists, even if blocks are empty. Other errors show as transactions set aside. */
    private void checkTracer(final Head head) {
        if (!isTraced()) {
            return;
        }
        try {
            rpc.call(JsonParser::skipChildren, "debug_traceBlockByHash", head.hash(), Map.of("tracer", "callTracer"));
        } catch (final NodeException ex) {
            if (ex.rpcError().filter(error -> error.code() == NO_SUCH_METHOD).isPresent()) {
                report(Verdict.FAILED, "serves no traces: enable its debug API, or set traces to false");
            }
        }
    }

    private void checkBudget(final Head head) throws NodeException {
        if (settings.requestsPerSecond() == 0 || head.height() <= BLOCKS_FOR_RATE) {
            return;
        }
        final JsonNode older =
                rpc.call("eth_getBlockByNumber", "0x" + Long.toHexString(head.height() - BLOCKS_FOR_RATE), false);
        final long seconds =
                Math.max(1, head.timeS() - Long.decode(older.path("timestamp").asText("0")));
        final long needed = CALLS_PER_POLL + (isTraced() ? 3 : 2) * BLOCKS_FOR_RATE / seconds;
        if (settings.requestsPerSecond() <= needed) {
            report(Verdict.FAILED, "requests_per_second must be above " + needed + " to keep up with this chain");
        }
    }

    private void count(final Block block) {
        transactions += (int) block.changes().stream().filter(Change::isFee).count();
        for (final Doubt doubt : block.doubts()) {
            transactions += doubt.hasReceipt() ? 0 : 1;
            setAside++;
            firstDoubt = firstDoubt == null ? doubt : firstDoubt;
        }
    }

    /**
     * Checks a sample of a block's reported transfers against balances. An address that is not a contract and sent
     * nothing must have gained at least the reported amount. The sample includes the end of the block, where
     * validators' withdrawals are listed.
     */
    private void compareWithBalances(final Block block) throws NodeException {
        final NetworkAsset coin = settings.coin();
        final Map<String, BigInteger> received = new LinkedHashMap<>();
        block.arrivals().stream()
                .filter(arrival -> arrival.asset().equals(coin.asset()))
                .forEach(arrival -> received.merge(arrival.address(), arrival.units(), BigInteger::add));
        block.changes().stream()
                .filter(change -> change.units().signum() < 0)
                .forEach(change -> received.remove(change.address()));
        final List<String> sample = new ArrayList<>(received.keySet());
        if (sample.size() > ADDRESSES_PER_BLOCK) {
            sample.subList(ADDRESSES_PER_BLOCK / 2, sample.size() - ADDRESSES_PER_BLOCK / 2)
                    .clear();
        }
        final Map<String, BigInteger> before = balances.at(sample, coin, block.height() - 1);
        final Map<String, BigInteger> after = balances.at(sample, coin, block.height());
        for (final String address : sample) {
            final BigInteger gained = after.get(address).subtract(before.get(address));
            if (gained.compareTo(received.get(address)) >= 0) {
                compared++;
            } else if ("0x".equals(rpc.call("eth_getCode", address, "latest").asText())) {
                uncovered = "reports that " + address + " received " + coin.text(received.get(address)) + " in block "
                        + block.height() + ", but its balance rose by " + coin.text(gained);
            }
        }
    }

    private void reportTransactions() {
        if (transactions == 0) {
            report(Verdict.BEWARE, "its newest blocks are empty, so receipts and traces were not tested");
        } else if (setAside == 0) {
            report(
                    Verdict.OK,
                    Plural.of(transactions, "transaction was", "transactions were") + " understood"
                            + (isTraced() ? " with their traces" : ""));
        } else {
            // Fail if more than a quarter were set aside. Even a broken tracer does not affect all transactions,
            // because failed ones need no trace.
            report(
                    4 * setAside > transactions ? Verdict.FAILED : Verdict.BEWARE,
                    setAside + " of " + Plural.of(transactions, "transaction") + " would be set aside, such as "
                            + firstDoubt.transaction() + ", since " + firstDoubt.reason());
        }
    }

    private void reportBalances() {
        if (uncovered != null) {
            report(Verdict.FAILED, uncovered + ": its tracer is faulty, or this chain is not supported");
        } else if (notCompared != null) {
            report(Verdict.BEWARE, notCompared);
        } else if (compared > 0) {
            report(
                    Verdict.OK,
                    Plural.of(
                            compared,
                            "payment agrees with its recipient's balance",
                            "payments agree with their recipients' balances"));
        }
    }

    /** Checks a token's decimals. A wrong setting would make credits wrong by orders of magnitude. */
    private void checkToken(final NetworkAsset asset) throws NodeException {
        final JsonNode response = rpc.call("eth_call", Map.of("to", asset.contract(), "data", "0x313ce567"), "latest");
        final String digits = response.asText().replaceFirst("^0x", "");
        if (!digits.matches("\\p{XDigit}+")) {
            report(Verdict.FAILED, "there is no contract of " + asset.asset() + " at " + asset.contract());
            return;
        }
        final int decimals = new BigInteger(digits, 16).intValue();
        if (decimals == asset.decimals()) {
            report(Verdict.OK, asset.asset() + " has " + Plural.of(decimals, "decimal"));
        } else {
            report(
                    Verdict.FAILED,
                    asset.asset() + " has " + Plural.of(decimals, "decimal") + ", not " + asset.decimals()
                            + ": correct NETWORKS_FILE before anybody deposits");
        }
    }

    private boolean isTraced() {
        return settings.hasTraces() && settings.asset(settings.coin().asset()) != null;
    }

    private void report(final Verdict verdict, final String detail) {
        findings.accept(new Finding(verdict, what, detail));
    }
}
