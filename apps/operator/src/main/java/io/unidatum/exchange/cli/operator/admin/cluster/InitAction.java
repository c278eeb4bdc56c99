package io.unidatum.exchange.cli.operator.admin.cluster;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.settings.ClusterCommand;
import io.unidatum.exchange.cli.settings.OperatorSettings;
import io.unidatum.exchange.runtime.settings.Rates;
import java.util.HexFormat;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code exchange admin init}: sets up a new exchange. */
@Command(
        name = "init",
        description = {
            "Sets up a new exchange with this operator's key, the assets DEC, USD, BTC and ETH, four "
                    + "instruments, and the roles of gateways, adapters and nodes.",
            "Can be repeated: it leaves what exists as it is."
        })
public final class InitAction extends ClusterCommand {
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(30);

    @Mixin
    private OperatorSettings operator;

    @Option(names = "--gateway-key", paramLabel = "HEX", description = "Public key of the gateways")
    private String gatewayKey;

    @Option(names = "--adapter-key", paramLabel = "HEX", description = "Public key of the ledger adapters")
    private String adapterKey;

    @Option(names = "--node-key", paramLabel = "HEX", description = "Public key of the nodes")
    private String nodeKey;

    @Option(names = "--accounts-key", paramLabel = "HEX", description = "Public key of the accounts service")
    private String accountsKey;

    @Option(names = "--test-accounts", description = "Development only: also create and fund accounts 1001 to 1100")
    private boolean testAccounts;

    @Override
    public Integer call() {
        new Bootstrap(operator.key(data), operator, cluster.members(), network.ownHost())
                .run(
                        publicKey(gatewayKey),
                        publicKey(adapterKey),
                        publicKey(nodeKey),
                        publicKey(accountsKey),
                        testAccounts,
                        TIMEOUT_NS);
        out().println("The exchange " + operator.clusterName + " is set up");
        out().println("If it is new, fee tier 0 has maker " + Rates.describe(operator.makerRate) + ", taker "
                + Rates.describe(operator.takerRate));
        return 0;
    }

    /** Parses a hex public key. Returns null if the argument is null. */
    public static byte[] publicKey(final String hex) {
        if (hex == null) {
            return null;
        }
        if (!hex.matches("[0-9a-fA-F]{64}")) {
            throw new UserError("a public key is 64 hex digits, as 'exchange keygen' prints it");
        }
        return HexFormat.of().parseHex(hex);
    }
}
