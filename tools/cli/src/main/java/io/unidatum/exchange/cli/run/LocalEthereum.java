package io.unidatum.exchange.cli.run;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.unidatum.exchange.anvil.EthereumDevnet;
import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.devnet.EthereumSettings;
import io.unidatum.exchange.cli.operator.admin.cluster.StandardExchange;
import io.unidatum.exchange.network.address.Addresses;
import io.unidatum.exchange.network.file.NetworkFile;
import io.unidatum.exchange.network.keys.MasterSeed;
import io.unidatum.exchange.network.keys.NetworkKeys;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The development Ethereum node of a local exchange, and the network configuration that connects them. */
record LocalEthereum(Path program, Path folder, String host, int port) {
    private static final String GENESIS_S = "1700000000";
    private static final BigInteger INITIAL_WEI = BigInteger.TEN.pow(26);
    private static final BigInteger INITIAL_TOKEN_UNITS = BigInteger.TEN.pow(17);

    /**
     * Returns the node, or empty if this exchange runs without one.
     *
     * @param folder the folder for the node's state.
     * @param port a free port.
     * @throws UserError if the configured program does not exist.
     */
    static Optional<LocalEthereum> find(
            final EthereumSettings settings, final Path folder, final String host, final int port) {
        // Do not add an Ethereum node to an exchange that was created without one, because that exchange's ETH and USD
        // balances are booked manually.
        if (settings.program == null && !Files.exists(folder) && Files.exists(folder.resolveSibling("node-0"))) {
            return Optional.empty();
        }
        final Optional<Path> program = EthereumDevnet.program(settings.program);
        if (program.isEmpty() && settings.program != null) {
            throw new UserError("ANVIL=" + settings.program + " is not executable: npm install -g "
                    + EthereumDevnet.PACKAGE + " puts one on the PATH");
        }
        return program.map(path -> new LocalEthereum(path, folder, host, port));
    }

    Path networksFile() {
        return folder.resolve("networks.json");
    }

    String url() {
        return "http://" + host + ":" + port;
    }

    List<String> command(final String bindHost) {
        final List<String> command = new ArrayList<>(EthereumDevnet.command(program, bindHost, port));
        command.addAll(
                List.of("--quiet", "--state", folder.resolve("state.json").toString(), "--state-interval", "5"));
        // Keep the same genesis block across restarts, and keep old blocks traceable.
        command.addAll(List.of("--timestamp", GENESIS_S, "--preserve-historical-states"));
        return command;
    }

    /**
     * Returns whether the node responds. On a new chain, also funds the exchange's wallets to back the test accounts'
     * balances.
     */
    boolean isReady() {
        try {
            final EthereumDevnet node = EthereumDevnet.at(URI.create(url()));
            if (node.addToken()) {
                for (final String wallet :
                        new Addresses(NetworkFile.load(networksFile()).get(0)).wallets()) {
                    node.call("anvil_setBalance", wallet, "0x" + INITIAL_WEI.toString(16));
                    node.mint(wallet, INITIAL_TOKEN_UNITS);
                }
            }
            return true;
        } catch (final IOException ex) {
            return false;
        }
    }

    /**
     * Writes the ledger adapter's networks file, which maps ether to ETH and the test token to USD.
     *
     * @param seedFile the vault's seed file.
     */
    void describe(final Path seedFile) {
        try {
            Files.createDirectories(folder);
            final NetworkKeys keys = NetworkKeys.ofEthereum(MasterSeed.load(seedFile));
            final Map<String, Object> network = Map.of(
                    "name",
                    "ethereum-devnet",
                    "nodes",
                    List.of(url()),
                    "chain_id",
                    EthereumDevnet.CHAIN_ID,
                    "deposit_key",
                    keys.deposits().publicKey().toString(),
                    "payout_key",
                    keys.payouts().publicKey().toString(),
                    "confirmations",
                    1,
                    "stale_after_s",
                    0,
                    "assets",
                    List.of(
                            Map.of("asset", "ETH", "asset_id", StandardExchange.ETH, "minimum", "0.001"),
                            Map.of(
                                    "asset",
                                    "USD",
                                    "asset_id",
                                    StandardExchange.USD,
                                    "minimum",
                                    "1",
                                    "contract",
                                    EthereumDevnet.TOKEN,
                                    "decimals",
                                    6)));
            new ObjectMapper()
                    .writerWithDefaultPrettyPrinter()
                    .writeValue(networksFile().toFile(), List.of(network));
        } catch (final IOException ex) {
            throw new UserError(networksFile() + " cannot be written: " + ex.getMessage());
        }
    }
}
