package io.unidatum.exchange.cli.settings;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.runtime.settings.Endpoints;
import io.unidatum.exchange.runtime.settings.Setting;
import io.unidatum.exchange.runtime.site.SiteLease;
import java.util.Optional;

/** Who grants a first site its leases. Not to be changed afterwards. */
public final class LeaseSettings extends SettingGroup {
    @Setting(
            name = "WITNESS",
            label = "HOST:PORT",
            allowed = "a host and port",
            text = "On a first site: the witness. The process then runs only while the witness, or a majority of "
                    + "STANDBYS, has renewed its lease within 10 s")
    private Endpoints witness;

    @Setting(name = "STANDBYS", text = "With WITNESS: where the second site's standbys serve /health")
    private Endpoints standbys;

    public boolean isSet() {
        return witness != null;
    }

    /** Begins to ask for the lease; empty if none is needed. */
    public Optional<SiteLease> lease() {
        if (!isSet()) {
            return Optional.empty();
        }
        if (standbys == null || witness.all().size() > 1) {
            throw new UserError(
                    "WITNESS is one host and port, and needs STANDBYS: or its loss would stop the exchange");
        }
        return Optional.of(new SiteLease(witness.toString(), standbys.all(), SiteLease.LENGTH));
    }
}
