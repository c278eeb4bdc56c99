package io.unidatum.exchange.client;

import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.runtime.Ed25519Key;
import io.unidatum.exchange.runtime.IdleStrategies;
import io.unidatum.exchange.runtime.settings.Checks;
import io.unidatum.exchange.runtime.settings.SettingField;
import java.util.List;

/**
 * Configuration common to all processes that connect to the cluster. Not thread safe; do not modify it after launch.
 */
public abstract class ComponentContext {
    public List<MemberEndpoints> members = List.of();

    /** The host name or address to listen on. */
    public String bindHost = "127.0.0.1";

    /** The host name or address at which the members reach this machine. */
    public String ownHost = "127.0.0.1";

    /** The directory of the process's own media driver; null for a temporary one. */
    public String aeronDirectoryName;

    public IdleStrategies idle = IdleStrategies.ADAPTIVE;

    /** Creates the configuration for the process's media driver. */
    public final ClientDriverContext driverContext() {
        final ClientDriverContext context = new ClientDriverContext();
        context.aeronDirectoryName = aeronDirectoryName;
        context.idle = idle;
        return context;
    }

    /** Creates the configuration for the process's cluster client. */
    public final ClusterClientContext clientContext(final ClientDriver driver, final Ed25519Key key) {
        final ClusterClientContext context = new ClusterClientContext();
        context.members = members;
        context.key = key;
        context.driver = driver;
        context.egressHost = ownHost;
        return context;
    }

    /** Throws {@link IllegalArgumentException} if a setting is out of its range, or there are no members. */
    protected final void checkSettings() {
        SettingField.check(this);
        Checks.check(!members.isEmpty(), "members: the cluster's members are needed");
    }
}
