package io.unidatum.exchange.cli.devnet;

import io.unidatum.exchange.cli.settings.SettingGroup;
import io.unidatum.exchange.runtime.settings.Setting;
import java.nio.file.Path;

/** Settings of the development Ethereum node. Do not modify them after parsing. */
public final class EthereumSettings extends SettingGroup {
    @Setting(
            name = "ANVIL",
            text = "Program of the development Ethereum node, which `run` starts if it is there, test accounts are "
                    + "on and NETWORKS_FILE is not set; not set: anvil on the PATH, "
                    + "unless the data folder began without it; `none`: no node")
    public Path program;

    @Setting(name = "ETHEREUM_DEVNET_PORT", text = "Port of the development Ethereum node")
    public int port = 11_545;

    /** Whether the operator has asked for an exchange without the development node. */
    public boolean isOff() {
        return Path.of("none").equals(program);
    }
}
