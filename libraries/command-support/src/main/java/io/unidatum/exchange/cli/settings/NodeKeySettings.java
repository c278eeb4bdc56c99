package io.unidatum.exchange.cli.settings;

import io.unidatum.exchange.runtime.settings.Setting;
import java.nio.file.Path;

/** The setting for the key with which nodes report low disk space. Read-only after parsing. */
public final class NodeKeySettings extends SettingGroup {
    @Setting(name = "NODE_KEY_FILE", text = "Ed25519 key with which nodes report a full disk; the same for all nodes")
    public Path keyFile = Path.of("DATA_DIR/secrets/node.key");
}
