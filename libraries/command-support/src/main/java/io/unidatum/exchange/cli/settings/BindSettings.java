package io.unidatum.exchange.cli.settings;

import io.unidatum.exchange.client.ComponentContext;
import io.unidatum.exchange.runtime.IdleStrategies;
import io.unidatum.exchange.runtime.settings.Setting;
import io.unidatum.exchange.runtime.settings.TextForm;
import java.nio.file.Files;
import java.nio.file.Path;

/** Settings for a process's bind address, advertised address and idle strategy. Read-only after parsing. */
public final class BindSettings extends SettingGroup {
    private static final Path SHARED_MEMORY = Path.of("/dev/shm");

    @Setting(name = "BIND_HOST", label = "HOST", form = TextForm.HOST, text = "Address to listen on")
    public String bindHost = "127.0.0.1";

    @Setting(
            name = "OWN_HOST",
            label = "HOST",
            form = TextForm.HOST,
            text = "Name or address at which other processes reach this one; default: BIND_HOST. Required if "
                    + "BIND_HOST is 0.0.0.0")
    private String ownHost;

    @Setting(
            name = "AERON_FOLDER",
            text = "Folder for Aeron's shared memory; default: /dev/shm if it exists, else the folder for temporary "
                    + "files. `run` also uses the latter if /dev/shm has less than 1 GiB free")
    private Path aeronFolder;

    @Setting(
            name = "IDLE_STRATEGY",
            label = "NAME",
            words = {"adaptive", "backoff", "yield", "spin"},
            text = "How threads wait for work. adaptive sleeps and suits machines with few cores. backoff, yield and "
                    + "spin poll, with a thread for each part; yield and spin use a whole core each")
    private String idleStrategy = "adaptive";

    /** Returns the address at which local clients reach a server bound to BIND_HOST. */
    public String connectHost() {
        return connectHost(bindHost);
    }

    /** Returns the address to connect to for a bind address, mapping the wildcard address to loopback. */
    public static String connectHost(final String bindHost) {
        return "0.0.0.0".equals(bindHost) || "::".equals(bindHost) ? "127.0.0.1" : bindHost;
    }

    /** Returns the address at which other processes reach this one. */
    public String ownHost() {
        return ownHost == null ? bindHost : ownHost;
    }

    /** Returns the absolute path of a process's Aeron directory, which is stable across restarts. */
    public String aeronDirectory(final DataSettings data, final String process) {
        final String exchange = Integer.toHexString(data.dataDir().toString().hashCode());
        return aeronFolder(data).resolve("exchange-" + exchange + "-" + process).toString();
    }

    /** Copies the network and cluster settings into a component's context. */
    public void fill(
            final ComponentContext ctx, final ClusterSettings cluster, final DataSettings data, final String process) {
        ctx.members = cluster.members();
        ctx.bindHost = bindHost;
        ctx.ownHost = ownHost();
        ctx.aeronDirectoryName = aeronDirectory(data, process);
        ctx.idle = idleStrategy();
    }

    public Path aeronFolder(final DataSettings data) {
        if (aeronFolder != null) {
            final Path folder = data.resolve(aeronFolder);
            AeronPath.check("AERON_FOLDER", folder.toString());
            return folder;
        }
        return Files.isWritable(SHARED_MEMORY) ? SHARED_MEMORY : Path.of(System.getProperty("java.io.tmpdir"));
    }

    public IdleStrategies idleStrategy() {
        return IdleStrategies.of(idleStrategy);
    }
}
