package io.unidatum.exchange.network;

import io.unidatum.exchange.anvil.EthereumDevnet;
import io.unidatum.exchange.network.bitcoin.BitcoinAddress;
import io.unidatum.exchange.network.bitcoin.BitcoinChain;
import io.unidatum.exchange.network.file.NetworkFile;
import io.unidatum.exchange.network.keys.Bip32Key;
import io.unidatum.exchange.network.keys.MasterSeed;
import io.unidatum.exchange.network.keys.NetworkKeys;
import java.net.URI;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;

/** Builds network settings for tests from the same JSON that an operator would write. */
public final class TestNetwork {
    /** The seed of the development node's mnemonic, "test test test test test test test test test test test junk". */
    public static final MasterSeed SEED = MasterSeed.of(HexFormat.of()
            .parseHex("9dfc3c64c2f8bede1533b6a79f8570e5943e0b8fd1cf77107adf7b72cef42185"
                    + "d564a3aee24cab43f80e3c4538087d70fc824eabbad596a23c97b6ee8322ccc0"));

    /** The JSON setting that enables payout wallets. */
    public static final String PAYING = "\"payout_key\": \"" + key(1) + "\",";

    private static final int HARDENED = 0x8000_0000;

    private TestNetwork() {}

    /** Returns the extended public key of a BIP 44 Ethereum account. */
    public static String key(final int account) {
        return Bip32Key.master(SEED)
                .descend(44 | HARDENED, 60 | HARDENED, account | HARDENED)
                .publicKey()
                .toString();
    }

    /**
     * Returns Ethereum settings with ether, and with the development node's token as USD.
     *
     * @param more additional JSON settings, each followed by a comma.
     */
    public static NetworkSettings settings(final List<URI> nodes, final String more) {
        return NetworkFile.parse(text(nodes, more)).get(0);
    }

    /**
     * Returns Bitcoin settings for a regtest chain.
     *
     * @param more additional JSON settings, each followed by a comma.
     */
    public static NetworkSettings bitcoin(final URI node, final String more) {
        final NetworkKeys keys = NetworkKeys.ofBitcoin(SEED);
        return NetworkFile.parse("""
                [{"name": "bitcoin", "type": "bitcoin", "chain": "regtest", "nodes": ["%s"], "deposit_key": "%s",
                  "payout_key": "%s", "stale_after_s": 0, %s
                  "assets": [{"asset": "BTC", "asset_id": 5, "minimum": "0.001", "hot_maximum": 50,
                              "hourly_limit": 10}]}]""".formatted(
                        node, keys.deposits().publicKey(), keys.payouts().publicKey(), more))
                .get(0);
    }

    /**
     * Returns a Bitcoin address that does not belong to the exchange. Each positive number gives a different address.
     */
    public static String bitcoinAddress(final int number) {
        return BitcoinAddress.of(
                NetworkKeys.ofBitcoin(SEED)
                        .payouts()
                        .publicKey()
                        .child(number)
                        .child(0)
                        .compressed(),
                BitcoinChain.REGTEST);
    }

    /** Returns the JSON text of a network configuration file. */
    public static String text(final List<URI> nodes, final String more) {
        return """
                [{"name": "ethereum", "nodes": [%s], "chain_id": %d, "deposit_key": "%s", "stale_after_s": 0, %s
                  "assets": [{"asset": "ETH", "asset_id": 3, "minimum": "0.01", "hot_maximum": 50, "sweep_minimum": 0},
                             {"asset": "USD", "asset_id": 4, "minimum": 1, "contract": "%s", "decimals": 6,
                              "hourly_limit": 10000, "sweep_minimum": 0}]}]""".formatted(
                        nodes.stream().map(node -> "\"" + node + "\"").collect(Collectors.joining(",")),
                        EthereumDevnet.CHAIN_ID,
                        key(0),
                        more,
                        EthereumDevnet.TOKEN);
    }
}
