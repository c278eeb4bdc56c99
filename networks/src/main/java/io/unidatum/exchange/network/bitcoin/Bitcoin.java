package io.unidatum.exchange.network.bitcoin;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.network.Arrival;
import io.unidatum.exchange.network.Block;
import io.unidatum.exchange.network.Change;
import io.unidatum.exchange.network.Coin;
import io.unidatum.exchange.network.Head;
import io.unidatum.exchange.network.JsonRpc;
import io.unidatum.exchange.network.Network;
import io.unidatum.exchange.network.NetworkSettings;
import io.unidatum.exchange.network.NodeException;
import java.math.BigInteger;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Bitcoin, by a node such as Bitcoin Core or btcd. Blocks are read as they are, so that no node's JSON matters, nor
 * whether it has a wallet or an index.
 */
public final class Bitcoin implements Network {
    /** What nodes say of a transaction that they have already: while it waits, and once it is in a block. */
    private static final List<String> KNOWN = List.of(
            "already have transaction",
            "already exists",
            "already in block chain",
            "already in utxo set",
            "txn-already",
            "txn-same-nonwitness-data-in-mempool");

    private final NetworkSettings settings;
    private final BitcoinChain chain;
    private final String asset;
    private final JsonRpc node;

    /**
     * Constructs a view of the network; nothing is asked yet.
     *
     * @param url of one of its nodes.
     * @throws IllegalArgumentException if a setting is wrong.
     */
    public Bitcoin(final NetworkSettings settings, final URI url) {
        this.settings = settings;
        chain = BitcoinChain.of(settings.chain());
        asset = settings.coin().asset();
        node = new JsonRpc(url);
    }

    @Override
    public String chain() throws NodeException {
        final String first = node.call("getblockhash", 0).asText();
        if (!first.equals(chain.firstHash())) {
            throw new NodeException("the node at " + node.place() + " is not on the chain " + settings.chain());
        }
        final JsonNode info = node.call("getblockchaininfo");
        if (info.path("initialblockdownload").asBoolean()) {
            throw new NodeException("the node at " + node.place() + " is still reading old blocks");
        }
        return first;
    }

    @Override
    public Head head() throws NodeException {
        final JsonNode info = node.call("getblockchaininfo");
        final String newest = info.path("bestblockhash").asText();
        return new Head(
                info.path("blocks").asLong(),
                newest,
                -1,
                node.call("getblockheader", newest, true).path("time").asLong());
    }

    @Override
    public Optional<String> hash(final long height) throws NodeException {
        return height > node.call("getblockcount").asLong()
                ? Optional.empty()
                : Optional.of(node.call("getblockhash", height).asText());
    }

    @Override
    public Optional<Block> block(final long height) throws NodeException {
        final Optional<String> hash = hash(height);
        if (hash.isEmpty()) {
            return Optional.empty();
        }
        final BitcoinReader.ReadBlock block = read(BitcoinReader::block, node.call("getblock", hash.get(), 0));
        final List<Arrival> arrivals = new ArrayList<>();
        final List<Coin> coins = new ArrayList<>();
        final Map<String, String> spent = new HashMap<>();
        for (final BitcoinReader.Transaction transaction : block.transactions()) {
            transaction.spends().forEach(each -> spent.put(each.transaction() + ":" + each.output(), transaction.id()));
            final List<Coin> made = coins(transaction);
            coins.addAll(made);
            arrivals.addAll(arrivals(made));
        }
        final List<Change> changes = arrivals.stream()
                .map(each -> new Change(each.transaction(), each.address(), asset, each.units(), false))
                .toList();
        return Optional.of(new Block(height, hash.get(), block.parent(), arrivals, changes, coins, spent, List.of()));
    }

    @Override
    public Set<String> waiting() throws NodeException {
        final Set<String> ids = new HashSet<>();
        node.call("getrawmempool").forEach(id -> ids.add(id.asText()));
        return ids;
    }

    @Override
    public List<Arrival> arrivals(final String waiting) throws NodeException {
        return arrivals(coins(read(BitcoinReader::transaction, node.call("getrawtransaction", waiting, 0))));
    }

    @Override
    public void post(final String transaction) throws NodeException {
        node.send("sendrawtransaction", transaction, KNOWN);
    }

    private <T> T read(final Function<byte[], T> reader, final JsonNode hex) throws NodeException {
        try {
            return reader.apply(HexFormat.of().parseHex(hex.asText()));
        } catch (final IllegalArgumentException ex) {
            throw new NodeException("the node at " + node.place() + " answers with bytes that make no sense", ex);
        }
    }

    private List<Coin> coins(final BitcoinReader.Transaction transaction) {
        final boolean isMined = transaction.spends().stream().anyMatch(BitcoinReader.Spent::isNothing);
        final List<Coin> coins = new ArrayList<>();
        for (int i = 0; i < transaction.outputs().size(); i++) {
            final BitcoinReader.Output output = transaction.outputs().get(i);
            final String address =
                    BitcoinAddress.ofScript(output.script(), chain).orElse(null);
            if (address != null && output.amount() > 0) {
                coins.add(new Coin(transaction.id() + ":" + i, address, output.amount(), isMined));
            }
        }
        return coins;
    }

    private List<Arrival> arrivals(final List<Coin> ofOneTransaction) {
        final Map<String, Long> sums = new LinkedHashMap<>();
        ofOneTransaction.forEach(coin -> sums.merge(coin.address(), coin.units(), Long::sum));
        final List<Arrival> arrivals = new ArrayList<>();
        sums.forEach((address, units) -> {
            final Coin first = ofOneTransaction.get(0);
            arrivals.add(new Arrival(first.transaction(), address, asset, BigInteger.valueOf(units), first.mined()));
        });
        return arrivals;
    }
}
