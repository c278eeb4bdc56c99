package io.unidatum.exchange.cli.settings;

import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.runtime.settings.Setting;
import io.unidatum.exchange.runtime.settings.TextForm;
import java.util.List;

/** Settings for the addresses of the cluster members. Read-only after parsing. */
public final class ClusterSettings extends SettingGroup {
    @Setting(
            name = "CLUSTER_HOSTS",
            label = "HOSTS",
            form = TextForm.HOSTS,
            text = "Hosts of the cluster's members, member 0 first")
    private String hosts = "127.0.0.1,127.0.0.1,127.0.0.1";

    @Setting(
            name = "CLUSTER_BASE_PORT",
            max = 65_400,
            text = "First port of member 0; member I starts at this port + 10 I. Each uses 8 ports: archive, ingress, "
                    + "consensus, log, catch-up, replication, status, live frames")
    public int basePort = 9_000;

    public List<MemberEndpoints> members() {
        return MemberEndpoints.parse(hosts, basePort);
    }
}
