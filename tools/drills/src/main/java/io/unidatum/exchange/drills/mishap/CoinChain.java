package io.unidatum.exchange.drills.mishap;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.anvil.FaultyNode;
import io.unidatum.exchange.anvil.TransientErrors;
import java.io.IOException;
import java.util.HexFormat;
import java.util.List;

/** A {@link BitcoinModel}, which the exchange reaches through a proxy. */
final class CoinChain implements ReorgChain {
    /** Reconciliation compares coins only once the newest block has been read, so blocks must not come too fast. */
    private static final int TICKS_PER_BLOCK = 4;

    /** Without it, the network's fees would leave the wallet with less than the ledger, which is a difference. */
    private static final long RESERVE = MishapAsset.ONE / 2;

    private final Stage stage;
    private final BitcoinNetwork kind;
    private final BitcoinModel node;
    private final FaultyNode proxy;
    private volatile boolean isMining = true;
    private long ticks;

    CoinChain(final Stage stage, final BitcoinNetwork kind) throws IOException {
        this.stage = stage;
        this.kind = kind;
        node = new BitcoinModel(kind);
        proxy = new FaultyNode(node);
        node.mine();
    }

    BitcoinModel node() {
        return node;
    }

    /** Stops or resumes the making of blocks. */
    void mining(final boolean isOn) {
        isMining = isOn;
    }

    @Override
    public String network() {
        return stage.name();
    }

    @Override
    public List<MishapAsset> assets() {
        return List.of(stage.coin());
    }

    @Override
    public void install(final ArrayNode networks) {
        final ObjectNode network =
                stage.addNetwork(networks, proxy, stage.keys().bitcoin());
        stage.addAsset(network.put("type", "bitcoin").put("chain", kind.chain()), stage.coin());
    }

    @Override
    public void open() {
        node.pay(stage.awaitWallets().get(0), List.of(RESERVE));
    }

    @Override
    public void tick() {
        if (isMining && ++ticks % TICKS_PER_BLOCK == 0) {
            node.mine();
        }
    }

    @Override
    public long height() {
        return node.height();
    }

    @Override
    public void replaceBlocksAfter(final long height) {
        node.replaceBlocksAfter((int) height);
    }

    @Override
    public void failAtRandom(final int percent, final long seed) {
        proxy.failAtRandom(TransientErrors.ofBitcoin(percent, seed));
    }

    @Override
    public void pay(final String address, final MishapAsset asset, final long amount) {
        node.pay(address, List.of(amount));
    }

    @Override
    public long balance(final String address, final MishapAsset asset) {
        return node.balance(address);
    }

    @Override
    public String outsideAddress(final int number) {
        return SegwitAddress.of(
                kind.prefix(), HexFormat.of().parseHex("5eed%04x%032x".formatted(stage.number(), number)));
    }

    @Override
    public void close() {
        proxy.close();
    }
}
