package io.unidatum.exchange.network.bitcoin;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.network.Arrival;
import io.unidatum.exchange.network.Block;
import io.unidatum.exchange.network.Coin;
import io.unidatum.exchange.network.Head;
import io.unidatum.exchange.network.JsonRpc;
import io.unidatum.exchange.network.Network;
import io.unidatum.exchange.network.NetworkSettings;
import io.unidatum.exchange.network.NodeException;
import io.unidatum.exchange.network.keys.Bip32PublicKey;
import java.math.BigInteger;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Bitcoin, by a node such as Bitcoin Core or btcd. Blocks are read as they are, so that no node's JSON matters, nor
 * whether it has a wallet or an index.
 */
public final class Bitcoin implements Network {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private final NetworkSettings settings;
    private final BitcoinChain chain;
    private final String asset;
    private final Bip32PublicKey addresses;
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
        addresses = settings.depositPublicKey().child(0);
        node = new JsonRpc(url, TIMEOUT);
    }

    /** The SegWit address of a key. */
    public static String address(final Bip32PublicKey key, final BitcoinChain chain) {
        return BitcoinAddress.of(key.compressed(), chain);
    }

    /** The address that change and money from cold storage come to; empty without the key of payouts. */
    public static Optional<String> wallet(final NetworkSettings settings) {
        return settings.payoutPublicKey().map(key -> address(key.child(0).child(0), BitcoinChain.of(settings.chain())));
    }

    @Override
    public Optional<String> canonical(final String text) {
        return BitcoinAddress.canonical(text, chain);
    }

    @Override
    public String depositAddress(final int account) {
        return address(addresses.child(account), chain);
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
        final BitcoinReader.ReadBlock block;
        try {
            block = BitcoinReader.block(
                    HexFormat.of().parseHex(node.call("getblock", hash.get(), 0).asText()));
        } catch (final IllegalArgumentException ex) {
            throw new NodeException("the node at " + node.place() + " answers with something that is no block", ex);
        }
        final List<Arrival> arrivals = new ArrayList<>();
        final List<Coin> coins = new ArrayList<>();
        final Map<String, String> spent = new HashMap<>();
        for (final BitcoinReader.Transaction transaction : block.transactions()) {
            // New coins can be taken back for a hundred blocks: nobody pays a customer with them.
            if (!transaction.spends().get(0).isNothing()) {
                transaction
                        .spends()
                        .forEach(each -> spent.put(each.transaction() + ":" + each.output(), transaction.id()));
                collect(transaction, arrivals, coins);
            }
        }
        return Optional.of(new Block(height, hash.get(), block.parent(), arrivals, coins, spent));
    }

    private void collect(
            final BitcoinReader.Transaction transaction, final List<Arrival> arrivals, final List<Coin> coins) {
        final Map<String, Long> sums = new LinkedHashMap<>();
        for (int i = 0; i < transaction.outputs().size(); i++) {
            final BitcoinReader.Output output = transaction.outputs().get(i);
            final String address =
                    BitcoinAddress.ofScript(output.script(), chain).orElse(null);
            if (address != null && output.amount() > 0) {
                sums.merge(address, output.amount(), Long::sum);
                coins.add(new Coin(transaction.id() + ":" + i, address, output.amount()));
            }
        }
        sums.forEach((address, units) ->
                arrivals.add(new Arrival(transaction.id(), address, asset, BigInteger.valueOf(units))));
    }
}
