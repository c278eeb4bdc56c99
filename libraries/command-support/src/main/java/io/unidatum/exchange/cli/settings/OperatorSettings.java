package io.unidatum.exchange.cli.settings;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.runtime.Ed25519Key;
import io.unidatum.exchange.runtime.settings.Setting;
import java.nio.file.Path;
import java.util.Optional;

/** Settings for the operator's key and for the name and fees of a new exchange. Read-only after parsing. */
public final class OperatorSettings extends SettingGroup {
    @Setting(name = "OPERATOR_KEY_FILE", text = "Ed25519 key of the operator, who may administer the exchange")
    public Path keyFile = Path.of("DATA_DIR/secrets/operator.key");

    @Setting(name = "CLUSTER_NAME", label = "NAME", text = "Name of a new exchange. Cannot be changed later")
    public String clusterName = "exchange";

    @Setting(
            name = "MAKER_RATE",
            label = "PPM",
            min = 0,
            max = 100_000,
            allowed = "parts per million",
            text = "Maker fee of fee tier 0 of a new exchange: 1000 is 0.1 %")
    public int makerRate = 1_000;

    @Setting(
            name = "TAKER_RATE",
            label = "PPM",
            min = 0,
            max = 100_000,
            allowed = "parts per million",
            text = "Taker fee of fee tier 0 of a new exchange")
    public int takerRate = 2_000;

    public Ed25519Key key(final DataSettings data) {
        return KeyFile.load(data.resolve(keyFile), "OPERATOR_KEY_FILE");
    }

    /**
     * Returns the operator's key, or empty if its file is missing or unusable. For commands that do not require a key.
     */
    public Optional<Ed25519Key> optionalKey(final DataSettings data) {
        try {
            return Optional.of(key(data));
        } catch (final UserError ex) {
            return Optional.empty();
        }
    }
}
