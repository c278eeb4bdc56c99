package io.unidatum.exchange.network.ethereum;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.network.Block;
import io.unidatum.exchange.network.Head;
import io.unidatum.exchange.network.JsonRpc;
import io.unidatum.exchange.network.Network;
import io.unidatum.exchange.network.NetworkSettings;
import io.unidatum.exchange.network.NodeException;
import io.unidatum.exchange.network.NodeException.Kind;
import io.unidatum.exchange.network.RpcCall;
import java.math.BigInteger;
import java.net.URI;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Reads Ethereum or another EVM network. Ether transfers are taken from transactions and, for those made by contracts,
 * from traces. Token transfers are taken from the events of the listed contracts, regardless of the caller.
 */
public final class Ethereum implements Network {
    /** The interval at which the finalized block is requested while the tip is unchanged. */
    private static final long FINALITY_NS = TimeUnit.SECONDS.toNanos(10);

    private final NetworkSettings settings;
    private final JsonRpc node;
    private final BlockReader reader;
    private final boolean isTraced;
    private volatile Finality finality;

    private record Finality(String newest, long height, long readAtNs) {}

    /**
     * Creates a client without contacting the node.
     *
     * @param url the node's URL.
     * @param wallets the exchange's hot wallets. Ether that they send to deposit addresses is gas funding, not a
     *     deposit.
     * @throws IllegalArgumentException if a setting is wrong.
     */
    public Ethereum(final NetworkSettings settings, final URI url, final List<String> wallets) {
        this(settings, new JsonRpc(url, settings), wallets);
    }

    Ethereum(final NetworkSettings settings, final JsonRpc node, final List<String> wallets) {
        this.settings = settings;
        this.node = node;
        reader = new BlockReader(settings, node, wallets);
        isTraced = settings.hasTraces() && settings.asset(settings.coin().asset()) != null;
    }

    @Override
    public String chain() throws NodeException {
        final BigInteger chainId = Quantity.read(node.call("eth_chainId"));
        if (!chainId.equals(BigInteger.valueOf(settings.chainId()))) {
            throw new NodeException("the node at " + node.place() + " is on the chain " + chainId + ", not "
                    + settings.chainId() + ": correct nodes or chain_id");
        }
        if (!isSynced()) {
            throw new NodeException("the node at " + node.place() + " is still reading old blocks");
        }
        try {
            return hash(0).orElse(settings.id());
        } catch (final NodeException ex) {
            if (ex.kind() != Kind.ERROR) {
                throw ex;
            }
            return settings.id();
        }
    }

    @Override
    public Head head() throws NodeException {
        final JsonNode newest = header("latest");
        final String hash = hash(newest);
        return new Head(
                Quantity.readLong(newest.path("number").asText()),
                hash,
                settings.requiresFinality() ? finalHeight(hash) : -1,
                Quantity.readLong(newest.path("timestamp").asText()));
    }

    @Override
    public Optional<String> hash(final long height) throws NodeException {
        final JsonNode block = node.call("eth_getBlockByNumber", Quantity.of(height), false);
        return block.isNull() ? Optional.empty() : Optional.of(hash(block));
    }

    @Override
    public Optional<Block> block(final long height) throws NodeException {
        return blocks(height, 1).stream().findFirst();
    }

    @Override
    public List<Block> blocks(final long from, final int maximum) throws NodeException {
        return reader.read(from, maximum, isTraced);
    }

    @Override
    public Optional<Block> plainBlock(final long height) throws NodeException {
        return reader.read(height, 1, false).stream().findFirst();
    }

    @Override
    public void post(final String transaction) throws NodeException {
        final byte[] raw = HexFormat.of().parseHex(transaction.replaceFirst("^0x", ""));
        final String id = "0x" + HexFormat.of().formatHex(EthereumAddress.keccak(raw));
        node.send("eth_sendRawTransaction", transaction, RpcCall.of("eth_getTransactionByHash", id));
    }

    /**
     * Whether the node has every block that it knows of. Geth also reports progress at the chain's head, while it
     * indexes old transactions or state. Its current block can be one whose state it lacks, so the latest counts too.
     */
    private boolean isSynced() throws NodeException {
        final JsonNode progress = node.call("eth_syncing");
        if (!progress.hasNonNull("currentBlock") || !progress.hasNonNull("highestBlock")) {
            return progress.isBoolean() && !progress.asBoolean();
        }
        final BigInteger current = Quantity.read(progress.path("currentBlock"))
                .min(Quantity.read(header("latest").path("number")));
        return current.signum() > 0 && current.compareTo(Quantity.read(progress.path("highestBlock"))) >= 0;
    }

    private JsonNode header(final String which) throws NodeException {
        final JsonNode header = node.call("eth_getBlockByNumber", which, false);
        if (header.isNull()) {
            throw new NodeException("the node at " + node.place() + " has no " + which + " block");
        }
        return header;
    }

    private long finalHeight(final String newest) throws NodeException {
        Finality known = finality;
        if (known == null || !known.newest().equals(newest) || System.nanoTime() - known.readAtNs() > FINALITY_NS) {
            known = new Finality(
                    newest, Quantity.readLong(header("finalized").path("number").asText()), System.nanoTime());
            finality = known;
        }
        return known.height();
    }

    /** Returns a header's hash. A missing hash is an error, so that it is not mistaken for a reorg. */
    private static String hash(final JsonNode header) throws NodeException {
        if (!header.path("hash").isTextual()) {
            throw StreamedFields.malformed("the block's hash");
        }
        return header.path("hash").asText();
    }
}
