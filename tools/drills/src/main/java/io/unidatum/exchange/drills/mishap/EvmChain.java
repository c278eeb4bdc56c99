package io.unidatum.exchange.drills.mishap;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.anvil.EthereumDevnet;
import io.unidatum.exchange.anvil.FaultyNode;
import io.unidatum.exchange.anvil.Responder;
import io.unidatum.exchange.anvil.TransientErrors;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.function.Function;

/** An anvil node of its own, which mines each transaction at once. The exchange reaches it through a proxy. */
final class EvmChain implements ReorgChain {
    static final BigInteger ETHER = BigInteger.TEN.pow(18);

    private static final long FIRST_CHAIN_ID = 31_400;
    private static final BigInteger WEI_PER_AMOUNT = BigInteger.TEN.pow(10);
    private static final BigInteger AMOUNT_PER_TOKEN_UNIT = BigInteger.valueOf(100);

    private final Stage stage;
    private final List<MishapAsset> assets;
    private final EthereumDevnet node;
    private final FaultyNode proxy;
    private volatile List<String> wallets;
    private volatile BigInteger baseFee;

    /** Starts a chain whose node behaves as anvil does. */
    EvmChain(final Stage stage, final MishapAsset... assets) throws IOException {
        this(stage, node -> node::response, assets);
    }

    /** Starts a chain. {@code behaviour} makes the node that the exchange sees out of the real one. */
    EvmChain(final Stage stage, final Function<EthereumDevnet, Responder> behaviour, final MishapAsset... assets)
            throws IOException {
        this.stage = stage;
        this.assets = List.of(assets);
        node = EthereumDevnet.launch(EthereumDevnet.program(null).orElseThrow(), chainId());
        proxy = new FaultyNode(behaviour.apply(node));
    }

    EthereumDevnet node() {
        return node;
    }

    /** The addresses of the exchange's payout wallets, once the chain is open. */
    List<String> wallets() {
        return wallets;
    }

    /** Keeps the base fee at this many wei, although the blocks are empty. */
    void holdBaseFee(final BigInteger wei) {
        baseFee = wei;
    }

    @Override
    public String network() {
        return stage.name();
    }

    @Override
    public List<MishapAsset> assets() {
        return assets;
    }

    @Override
    public void install(final ArrayNode networks) {
        final ObjectNode network =
                stage.addNetwork(networks, proxy, stage.keys().ethereum()).put("chain_id", chainId());
        for (final MishapAsset asset : assets) {
            final ObjectNode listed = stage.addAsset(network, asset);
            if (asset.isToken()) {
                listed.put("contract", EthereumDevnet.TOKEN).put("decimals", 6);
            }
        }
    }

    @Override
    public void open() throws IOException {
        wallets = stage.awaitWallets();
        for (final String wallet : wallets) {
            node.pay(wallet, ETHER);
        }
    }

    @Override
    public synchronized void tick() throws IOException {
        if (baseFee != null) {
            node.call("anvil_setNextBlockBaseFeePerGas", "0x" + baseFee.toString(16));
        }
        node.mine(1);
    }

    @Override
    public long height() throws IOException {
        return Long.decode(node.call("eth_blockNumber").asText());
    }

    @Override
    public synchronized void replaceBlocksAfter(final long height) throws IOException {
        node.call("anvil_reorg", height() - height, List.of());
        node.call("anvil_dropAllTransactions");
    }

    @Override
    public void failAtRandom(final int percent, final long seed) {
        proxy.failAtRandom(TransientErrors.ofEthereum(percent, seed));
    }

    @Override
    public void pay(final String address, final MishapAsset asset, final long amount) throws IOException {
        if (asset.isToken()) {
            node.mint(address, BigInteger.valueOf(amount).divide(AMOUNT_PER_TOKEN_UNIT));
        } else {
            node.pay(address, BigInteger.valueOf(amount).multiply(WEI_PER_AMOUNT));
        }
    }

    @Override
    public long balance(final String address, final MishapAsset asset) throws IOException {
        final BigInteger units = node.balance(address, asset.isToken());
        return (asset.isToken() ? units.multiply(AMOUNT_PER_TOKEN_UNIT) : units.divide(WEI_PER_AMOUNT))
                .longValueExact();
    }

    @Override
    public String outsideAddress(final int number) {
        return "0x5eed%04x%032x".formatted(stage.number(), number);
    }

    @Override
    public void close() {
        proxy.close();
        node.close();
    }

    private long chainId() {
        return FIRST_CHAIN_ID + stage.number();
    }
}
