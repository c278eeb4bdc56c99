package io.unidatum.exchange.cli.settings;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.runtime.settings.Setting;
import java.nio.file.Path;
import java.util.List;

/** Settings for the blockchain networks used for deposits and withdrawals. Read-only after parsing. */
public final class NetworksSettings extends SettingGroup {
    @Setting(
            name = "NETWORKS_FILE",
            text = "Networks on which the exchange takes deposits and pays withdrawals besides DeCoin, such as "
                    + "Ethereum; see 'exchange manual networks'")
    public Path file;

    /**
     * Loads the networks from NETWORKS_FILE. Returns an empty list if it is not set.
     *
     * @throws UserError if the file is unreadable or invalid.
     */
    public List<io.unidatum.exchange.network.NetworkSettings> load(final DataSettings data) {
        try {
            return file == null ? List.of() : io.unidatum.exchange.network.file.NetworkFile.load(data.resolve(file));
        } catch (final IllegalArgumentException ex) {
            throw new UserError(ex.getMessage());
        }
    }

    /**
     * Returns the network with the given name.
     *
     * @throws UserError if there is none.
     */
    public io.unidatum.exchange.network.NetworkSettings named(final DataSettings data, final String name) {
        return load(data).stream()
                .filter(network -> network.name().equalsIgnoreCase(name))
                .findFirst()
                .orElseThrow(() -> new UserError("NETWORKS_FILE has no network " + name));
    }
}
