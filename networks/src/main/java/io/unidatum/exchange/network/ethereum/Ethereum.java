package io.unidatum.exchange.network.ethereum;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.network.Arrival;
import io.unidatum.exchange.network.Block;
import io.unidatum.exchange.network.Change;
import io.unidatum.exchange.network.Head;
import io.unidatum.exchange.network.JsonRpc;
import io.unidatum.exchange.network.Network;
import io.unidatum.exchange.network.NetworkAsset;
import io.unidatum.exchange.network.NetworkSettings;
import io.unidatum.exchange.network.NodeException;
import java.math.BigInteger;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Ethereum, or a network like it. Ether counts wherever it came from, also out of a contract, by the node's traces;
 * tokens by the events of the contracts that are listed, whoever called them. What happened in a block is asked for by
 * the block's hash: by its height, a node would answer for another one after a reorganisation.
 */
public final class Ethereum implements Network {
    /** Keccak of {@code Transfer(address,address,uint256)}. */
    private static final String TRANSFER = "0xddf252ad1be2c89b69c2b068fc378daa952ba7f163c4a11628f55a4df523b3ef";

    private static final int TRANSFER_TOPICS = 3;
    private static final int TRIES = 3;
    private static final String NOBODY = "0x" + "0".repeat(40);
    private static final BigInteger GWEI = BigInteger.TEN.pow(9);
    private static final Map<String, String> TRACER = Map.of("tracer", "callTracer");
    private static final Pattern TOO_MUCH =
            Pattern.compile("answer is longer than|execution timeout|too large|too big");

    /** What nodes say of a transaction that they have already: while it waits, and once it is in a block. */
    private static final List<String> KNOWN = List.of("already known", "nonce too low", "already imported");

    private final NetworkSettings settings;
    private final JsonRpc node;
    private final Map<String, String> tokens = new HashMap<>();
    private final List<String> wallets;
    private final String ether;

    /**
     * Constructs a view of the network; nothing is asked yet.
     *
     * @param url of one of its nodes.
     * @param wallets of the exchange: the ether that they send to addresses is for fees, not a deposit.
     * @throws IllegalArgumentException if a setting is wrong.
     */
    public Ethereum(final NetworkSettings settings, final URI url, final List<String> wallets) {
        this.settings = settings;
        this.wallets = wallets;
        node = new JsonRpc(url);
        ether = settings.coin().asset();
        for (final NetworkAsset asset : settings.assets()) {
            if (asset.contract() != null) {
                final String contract = EthereumAddress.canonical(asset.contract())
                        .orElseThrow(() -> new IllegalArgumentException(
                                asset.asset() + ": " + asset.contract() + " is not a contract's address"));
                if (tokens.put(contract.toLowerCase(Locale.ROOT), asset.asset()) != null) {
                    throw new IllegalArgumentException(settings.name() + " has the contract " + contract + " twice");
                }
            }
        }
    }

    @Override
    public String chain() throws NodeException {
        final BigInteger chainId = Quantity.read(node.call("eth_chainId"));
        if (!chainId.equals(BigInteger.valueOf(settings.chainId()))) {
            throw new NodeException("the node at " + node.place() + " is on the chain " + chainId + ", not "
                    + settings.chainId() + ": correct nodes or chain_id");
        }
        final JsonNode syncing = node.call("eth_syncing");
        if (!syncing.isBoolean() || syncing.asBoolean()) {
            throw new NodeException("the node at " + node.place() + " is still reading old blocks");
        }
        return header("0x0").path("hash").asText();
    }

    @Override
    public Head head() throws NodeException {
        final JsonNode newest = header("latest");
        return new Head(
                Quantity.read(newest.path("number")).longValueExact(),
                newest.path("hash").asText(),
                settings.asksForFinal()
                        ? Quantity.read(header("finalized").path("number")).longValueExact()
                        : -1,
                Quantity.read(newest.path("timestamp")).longValueExact());
    }

    @Override
    public Optional<String> hash(final long height) throws NodeException {
        final JsonNode block = node.call("eth_getBlockByNumber", Quantity.of(height), false);
        return block.isNull()
                ? Optional.empty()
                : Optional.of(block.path("hash").asText());
    }

    @Override
    public Optional<Block> block(final long height) throws NodeException {
        return block(height, settings.hasTraces() && settings.asset(ether) != null);
    }

    @Override
    public Optional<Block> plainBlock(final long height) throws NodeException {
        return block(height, false);
    }

    private Optional<Block> block(final long height, final boolean isTraced) throws NodeException {
        final JsonNode block = node.call("eth_getBlockByNumber", Quantity.of(height), true);
        if (block.isNull()) {
            return Optional.empty();
        }
        final String hash = block.path("hash").asText();
        final JsonNode transactions = block.path("transactions");
        final Found found = new Found();
        final List<String> untraced = new ArrayList<>();
        if (!transactions.isEmpty()) {
            final JsonNode receipts = node.call("eth_getBlockReceipts", hash);
            if (receipts.size() != transactions.size()) {
                throw new NodeException("the node at " + node.place() + " lacks receipts of block " + height);
            }
            final Map<String, List<CallTraces.Call>> traces = isTraced ? traces(hash, transactions) : Map.of();
            for (int i = 0; i < receipts.size(); i++) {
                final JsonNode transaction = transactions.get(i);
                final String id = transaction.path("hash").asText();
                found.add(transaction, receipts.get(i), traces.get(id));
                if (isTraced && !traces.containsKey(id)) {
                    untraced.add(id);
                }
            }
        }
        for (final JsonNode stake : block.path("withdrawals")) {
            found.transfer(
                    "validator-withdrawal-" + Quantity.read(stake.path("index")),
                    NOBODY,
                    stake.path("address").asText(),
                    ether,
                    Quantity.read(stake.path("amount")).multiply(GWEI));
        }
        return Optional.of(new Block(
                height,
                hash,
                block.path("parentHash").asText(),
                found.arrivals(),
                found.changes,
                List.of(),
                Map.of(),
                untraced));
    }

    /**
     * By transaction. Anybody can send one whose trace is too large or too slow for a node; that one is left out, so
     * that it does not stop the network.
     */
    private Map<String, List<CallTraces.Call>> traces(final String hash, final JsonNode transactions)
            throws NodeException {
        Map<String, List<CallTraces.Call>> traces = new HashMap<>();
        try {
            traces = node.call(CallTraces::ofBlock, "debug_traceBlockByHash", hash, TRACER);
        } catch (final NodeException ex) {
            // If it was the node's fault, the first transaction says so.
        }
        for (final JsonNode transaction : transactions) {
            final String id = transaction.path("hash").asText();
            for (int i = 0; i < TRIES && !traces.containsKey(id); i++) {
                try {
                    traces.put(id, node.call(CallTraces::ofTransaction, "debug_traceTransaction", id, TRACER));
                } catch (final NodeException ex) {
                    if (!TOO_MUCH.matcher(ex.getMessage()).find()) {
                        throw ex;
                    }
                }
            }
        }
        return traces;
    }

    @Override
    public void post(final String transaction) throws NodeException {
        node.send("eth_sendRawTransaction", transaction, KNOWN);
    }

    private JsonNode header(final String which) throws NodeException {
        final JsonNode header = node.call("eth_getBlockByNumber", which, false);
        if (header.isNull()) {
            throw new NodeException("the node at " + node.place() + " has no " + which + " block");
        }
        return header;
    }

    private record Key(String transaction, String address, String asset) {}

    /** What a block has done so far. */
    private final class Found {
        private final List<Change> changes = new ArrayList<>();
        private final Map<Key, BigInteger> sums = new LinkedHashMap<>();

        /** Without its calls, only the ether that a transaction itself sends can be seen. */
        void add(final JsonNode transaction, final JsonNode receipt, final List<CallTraces.Call> calls)
                throws NodeException {
            final String id = receipt.path("transactionHash").asText();
            final String sender = receipt.path("from").asText();
            // Rollups charge for what they publish on Ethereum besides.
            final BigInteger fee = Quantity.read(receipt.path("gasUsed"))
                    .multiply(Quantity.read(receipt.path("effectiveGasPrice").asText("0x0")))
                    .add(Quantity.read(receipt.path("l1Fee").asText("0x0")));
            changes.add(new Change(id, address(sender), ether, fee.negate(), true));
            if (Quantity.read(receipt.path("status")).signum() == 0) {
                return;
            }
            if (calls != null) {
                for (final CallTraces.Call call : calls) {
                    transfer(id, call.from(), call.to(), ether, Quantity.read(call.value()));
                }
            } else if (transaction.hasNonNull("to")) {
                transfer(id, sender, transaction.path("to").asText(), ether, Quantity.read(transaction.path("value")));
            }
            // Anybody's contract can send such events, but only under its own address.
            for (final JsonNode event : receipt.path("logs")) {
                final JsonNode topics = event.path("topics");
                final String asset = tokens.get(event.path("address").asText().toLowerCase(Locale.ROOT));
                if (asset != null
                        && topics.size() == TRANSFER_TOPICS
                        && TRANSFER.equals(topics.get(0).asText())) {
                    transfer(
                            id,
                            EthereumAddress.ofWord(topics.get(1).asText()),
                            EthereumAddress.ofWord(topics.get(2).asText()),
                            asset,
                            Quantity.read(event.path("data")));
                }
            }
        }

        void transfer(final String id, final String from, final String to, final String asset, final BigInteger units)
                throws NodeException {
            if (units.signum() <= 0) {
                return;
            }
            final String sender = address(from);
            final String recipient = address(to);
            if (sender.equals(recipient)) {
                return;
            }
            changes.add(new Change(id, sender, asset, units.negate(), false));
            changes.add(new Change(id, recipient, asset, units, false));
            if (settings.asset(asset) != null && !(asset.equals(ether) && wallets.contains(sender))) {
                sums.merge(new Key(id, recipient, asset), units, BigInteger::add);
            }
        }

        List<Arrival> arrivals() {
            final List<Arrival> arrivals = new ArrayList<>();
            sums.forEach(
                    (key, units) -> arrivals.add(new Arrival(key.transaction(), key.address(), key.asset(), units)));
            return arrivals;
        }

        private String address(final String text) throws NodeException {
            return EthereumAddress.canonical(String.valueOf(text))
                    .orElseThrow(() -> new NodeException("the node at " + node.place() + " names a strange address"));
        }
    }
}
