package io.unidatum.exchange.cli.operator.settlement;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.settings.DataCommand;
import io.unidatum.exchange.cli.settings.NetworksSettings;
import io.unidatum.exchange.cli.settings.PostgresSettings;
import io.unidatum.exchange.cli.settings.UsesRunningSettings;
import io.unidatum.exchange.custody.cold.ColdReturn;
import io.unidatum.exchange.network.NetworkAsset;
import io.unidatum.exchange.network.NetworkSettings;
import io.unidatum.exchange.network.bitcoin.KeyOrigin;
import io.unidatum.exchange.protocol.Decimal8;
import io.unidatum.exchange.runtime.TextFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.math.BigInteger;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code exchange cold-return}: prepares or broadcasts a transfer from cold storage to the hot wallet. */
@Command(
        name = "cold-return",
        description = "Prints a transaction from a network's cold address to the wallet that pays withdrawals, to be "
                + "signed offline, or sends one that was signed.",
        footer = {
            "",
            "Example: exchange cold-return bitcoin BTC 2.5 > unsigned.psbt",
            "Example: exchange cold-return bitcoin --send signed.txt"
        })
public final class ColdReturnCommand extends DataCommand implements UsesRunningSettings {
    @Mixin
    private NetworksSettings networks;

    @Mixin
    private PostgresSettings postgres;

    @Parameters(index = "0", paramLabel = "NETWORK", description = "Its name in NETWORKS_FILE")
    private String name;

    @Parameters(index = "1", arity = "0..1", paramLabel = "ASSET", description = "Asset to return")
    private String assetName;

    @Parameters(index = "2", arity = "0..1", paramLabel = "AMOUNT", description = "How much, such as 2.5")
    private String amount;

    @Option(names = "--send", paramLabel = "FILE", description = "File with the signed transaction, in hex")
    private Path signed;

    @Option(
            names = "--key",
            paramLabel = "KEY",
            description = "On Bitcoin, the cold address's public key with its origin, for a hardware wallet: "
                    + "[FINGERPRINT/84h/0h/0h]xpub.../0/0")
    private String key;

    @Override
    public Integer call() {
        if ((signed == null) == (amount == null)) {
            throw new UserError("give either an asset and an amount, or --send FILE");
        }
        if (amount != null && !amount.matches("\\d{1,10}(\\.\\d{1,8})?")) {
            throw new UserError(
                    "the amount must be a number with a point and at most 8 decimals, such as 2.5, not " + amount);
        }
        final NetworkSettings network = networks.named(data, name);
        if (key != null && !network.isBitcoin()) {
            throw new UserError("--key is only for Bitcoin");
        }
        final PrintWriter out = out();
        final PrintWriter err = spec.commandLine().getErr();
        try {
            final ColdReturn cold = new ColdReturn(network, key == null ? null : KeyOrigin.parse(key), err::println);
            if (signed != null) {
                cold.send(TextFile.read(signed));
                out.println("The nodes of " + name + " have the transaction.");
                return 0;
            }
            final NetworkAsset asset = network.asset(assetName.toUpperCase(Locale.ROOT));
            final BigInteger units =
                    asset == null ? null : asset.units(Decimal8.parse(amount)).orElse(null);
            if (units == null || units.signum() <= 0) {
                throw new UserError(name + " cannot move " + amount + " " + assetName);
            }
            out.println(cold.unsigned(
                    asset, units, network.isBitcoin() ? postgres.connections(data, "exchange-cold") : null));
            err.println("Before you sign, check that it pays " + cold.recipient(asset));
            return 0;
        } catch (final NoSuchFileException ex) {
            throw new UserError("there is no file " + signed);
        } catch (final IOException | SQLException | IllegalArgumentException ex) {
            throw new UserError(ex.getMessage());
        } finally {
            out.flush();
        }
    }
}
