package io.unidatum.exchange.network.bitcoin;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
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
import io.unidatum.exchange.network.NodeException.Kind;
import io.unidatum.exchange.network.RpcCall;
import io.unidatum.exchange.network.RpcReply;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Reads Bitcoin from a node such as Bitcoin Core or btcd. It parses raw blocks, so it does not depend on a node's JSON
 * block format, wallet or transaction index.
 */
public final class Bitcoin implements Network {
    private static final RpcCall PROBE = RpcCall.of("getblockcount");
    private static final Pattern ID = Pattern.compile("[0-9a-f]{64}");

    private final NetworkSettings settings;
    private final BitcoinChain chain;
    private final String asset;
    private final String cold;
    private final JsonRpc node;
    private final long minimumOutput;
    private volatile Head lastHead;

    /**
     * Creates a client without contacting the node.
     *
     * @param url the node's URL.
     * @throws IllegalArgumentException if a setting is wrong.
     */
    public Bitcoin(final NetworkSettings settings, final URI url) {
        this.settings = settings;
        chain = BitcoinChain.of(settings.chain());
        asset = settings.coin().asset();
        cold = Optional.ofNullable(settings.coldAddress())
                .flatMap(address -> BitcoinAddress.canonical(address.strip(), chain))
                .orElse(null);
        node = new JsonRpc(url, settings);
        minimumOutput = settings.coin().minimumOutputUnits();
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
        Head head = lastHead;
        if (head == null || !head.hash().equals(newest)) {
            final long timeS = number(node.call("getblockheader", newest, true).path("time"));
            head = new Head(number(info.path("blocks")), newest, -1, timeS);
            lastHead = head;
        }
        return head;
    }

    @Override
    public Optional<String> hash(final long height) throws NodeException {
        return height > number(node.call("getblockcount"))
                ? Optional.empty()
                : Optional.of(node.call("getblockhash", height).asText());
    }

    @Override
    public Optional<Block> block(final long height) throws NodeException {
        final Optional<String> hash = hash(height);
        if (hash.isEmpty()) {
            return Optional.empty();
        }
        final byte[] bytes = node.call(Bitcoin::bytes, "getblock", hash.get(), 0);
        final List<Change> changes = new ArrayList<>();
        final List<Arrival> arrivals = new ArrayList<>();
        final List<Coin> coins = new ArrayList<>();
        final Map<String, String> spent = new HashMap<>();
        final Map<String, String> toCold = new HashMap<>();
        final Consumer<BitcoinReader.Transaction> collector = transaction -> {
            transaction.spends().forEach(each -> spent.put(each.transaction() + ":" + each.output(), transaction.id()));
            final List<Coin> made = coins(transaction);
            coins.addAll(made);
            made.forEach(coin -> changes.add(
                    new Change(transaction.id(), coin.address(), asset, BigInteger.valueOf(coin.units()), false)));
            arrivals.addAll(deposits(made));
            if (made.stream().anyMatch(coin -> coin.address().equals(cold))) {
                toCold.put(transaction.id(), HexFormat.of().formatHex(transaction.withoutWitness()));
            }
        };
        final String parent = read(block -> BitcoinReader.block(block, collector), bytes);
        return Optional.of(new Block(height, hash.get(), parent, arrivals, changes, coins, spent, List.of(), toCold));
    }

    @Override
    public void waiting(final Consumer<String> ids) throws NodeException {
        node.call(parser -> readPool(parser, ids), "getrawmempool");
    }

    @Override
    public List<Arrival> arrivals(final List<String> waiting) throws NodeException {
        final List<RpcCall> calls = waiting.stream()
                .map(id -> RpcCall.of("getrawtransaction", id, 0))
                .toList();
        return node
                .tryAll(parser -> deposits(coins(read(BitcoinReader::transaction, bytes(parser)))), calls, PROBE)
                .stream()
                .filter(RpcReply::succeeded)
                .flatMap(reply -> reply.result().stream())
                .toList();
    }

    @Override
    public boolean hasUnspent(final Arrival arrival, final long height, final Set<String> coins) throws NodeException {
        final Pattern ofArrival = Pattern.compile(Pattern.quote(arrival.transaction()) + ":\\d{1,9}");
        final List<RpcCall> calls = coins.stream()
                .filter(ofArrival.asMatchPredicate())
                .map(coin -> Integer.valueOf(coin.substring(coin.lastIndexOf(':') + 1)))
                .distinct()
                .map(output -> RpcCall.of("gettxout", arrival.transaction(), output, false))
                .toList();
        final Optional<String> script =
                BitcoinAddress.script(arrival.address(), chain).map(HexFormat.of()::formatHex);
        final long confirmations = head().height() - height + 1;
        BigInteger sum = BigInteger.ZERO;
        for (final JsonNode output : node.callAll(calls)) {
            if (script.equals(Optional.of(output.at("/scriptPubKey/hex").asText()))
                    && output.path("confirmations").asLong() >= confirmations
                    && output.path("coinbase").asBoolean() == arrival.mined()) {
                // The node states the value in whole coins, whatever the scale with which the exchange lists them.
                sum = sum.add(output.path("value")
                        .decimalValue()
                        .movePointRight(settings.coin().decimals())
                        .toBigInteger());
            }
        }
        return sum.equals(arrival.units());
    }

    @Override
    public void post(final String transaction) throws NodeException {
        final String id =
                BitcoinReader.transaction(HexFormat.of().parseHex(transaction)).id();
        node.send("sendrawtransaction", transaction, RpcCall.of("getrawtransaction", id, 1));
    }

    private static int readPool(final JsonParser parser, final Consumer<String> ids) throws IOException {
        int count = 0;
        if (parser.currentToken() == JsonToken.START_ARRAY) {
            while (parser.nextToken() == JsonToken.VALUE_STRING
                    && ID.matcher(parser.getText()).matches()) {
                ids.accept(parser.getText());
                count++;
            }
        }
        if (parser.currentToken() != JsonToken.END_ARRAY) {
            throw new NodeException("the response is not a list of transaction ids", Kind.MALFORMED);
        }
        return count;
    }

    private long number(final JsonNode value) throws NodeException {
        if (!value.isIntegralNumber()) {
            throw new NodeException("the node at " + node.place() + " returned an invalid number", Kind.MALFORMED);
        }
        return value.asLong();
    }

    private static byte[] bytes(final JsonParser parser) throws IOException {
        if (parser.currentToken() != JsonToken.VALUE_STRING) {
            throw new NodeException("the response is not a string", Kind.MALFORMED);
        }
        try {
            return HexFormat.of().parseHex(parser.getText());
        } catch (final IllegalArgumentException ex) {
            throw new NodeException("the response is not in hex", Kind.MALFORMED);
        }
    }

    private <T> T read(final Function<byte[], T> reader, final byte[] bytes) throws NodeException {
        try {
            return reader.apply(bytes);
        } catch (final IllegalArgumentException ex) {
            throw new NodeException(
                    "the node at " + node.place() + " returned malformed data: " + ex.getMessage(), Kind.MALFORMED);
        }
    }

    private List<Coin> coins(final BitcoinReader.Transaction transaction) {
        final boolean isMined = transaction.spends().stream().anyMatch(BitcoinReader.Spent::isCoinbase);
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

    /**
     * Sums one transaction's outputs by address. Outputs below the minimum are ignored, however many there are, because
     * each costs a fee to spend.
     */
    private List<Arrival> deposits(final List<Coin> ofOneTransaction) {
        final Map<String, Long> sums = new LinkedHashMap<>();
        ofOneTransaction.stream()
                .filter(coin -> coin.units() >= minimumOutput)
                .forEach(coin -> sums.merge(coin.address(), coin.units(), Long::sum));
        final List<Arrival> arrivals = new ArrayList<>();
        sums.forEach((address, units) -> {
            final Coin first = ofOneTransaction.get(0);
            arrivals.add(new Arrival(first.transaction(), address, asset, BigInteger.valueOf(units), first.mined()));
        });
        return arrivals;
    }
}
