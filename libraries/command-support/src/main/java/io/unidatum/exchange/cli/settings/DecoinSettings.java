package io.unidatum.exchange.cli.settings;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.decoin.MissingNodeWatch;
import io.unidatum.exchange.runtime.settings.Setting;
import java.net.URI;
import java.sql.SQLException;
import javax.sql.DataSource;

/** Settings for the address of the DeCoin node. Read-only after parsing. */
public final class DecoinSettings extends SettingGroup {
    private static final String NONE = "none";

    @Setting(
            name = "DECOIN_NODE_URL",
            words = {NONE},
            text = "Address of the DeCoin node. A container reaches a node on its machine as host.docker.internal. "
                    + "Not set: no DeCoin, and DEC cannot be paid out; `run` and `up` start a development node. "
                    + "`none`: no DeCoin, and DEC is an asset like any other")
    private URI nodeUrl;

    /** Whether the exchange settles on DeCoin. */
    public boolean isOn() {
        return isSet() && !NONE.equals(nodeUrl.toString());
    }

    /** Whether the operator has named a node or has declared that there is none. */
    public boolean isSet() {
        return nodeUrl != null;
    }

    /**
     * Whether a recovery must compare the ledger with DeCoin. The operator's machine may lack the setting although the
     * ledger adapters have it.
     */
    public boolean concerns(final DataSource ledger) throws SQLException {
        return isSet() ? isOn() : MissingNodeWatch.holdsDec(ledger);
    }

    /**
     * Returns the node's address.
     *
     * @throws UserError if no node is named.
     */
    public URI nodeUrl() {
        if (!isOn()) {
            throw new UserError("this needs a DeCoin node: set DECOIN_NODE_URL to its address");
        }
        return nodeUrl;
    }
}
