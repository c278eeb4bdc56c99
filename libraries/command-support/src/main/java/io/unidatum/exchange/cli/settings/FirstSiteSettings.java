package io.unidatum.exchange.cli.settings;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.runtime.settings.Setting;
import io.unidatum.exchange.runtime.settings.TextForm;
import java.util.List;

/** Settings that identify the first site, which this standby site follows. Read-only after parsing. */
public final class FirstSiteSettings extends SettingGroup {
    @Setting(
            name = "STANDBY_OF",
            label = "HOSTS",
            form = TextForm.HOSTS,
            text = "On a second site: CLUSTER_HOSTS of the first, which it follows until `exchange promote`")
    private String hosts;

    @Setting(name = "STANDBY_OF_BASE_PORT", max = 65_400, text = "CLUSTER_BASE_PORT of the first site")
    private int basePort = new ClusterSettings().basePort;

    public boolean isSet() {
        return hosts != null;
    }

    public List<MemberEndpoints> members() {
        if (!isSet()) {
            throw new UserError("set STANDBY_OF to the CLUSTER_HOSTS of the site that this one is to follow");
        }
        return MemberEndpoints.parse(hosts, basePort);
    }
}
