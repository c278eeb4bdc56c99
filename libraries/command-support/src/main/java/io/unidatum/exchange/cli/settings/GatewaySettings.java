package io.unidatum.exchange.cli.settings;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.gateway.GatewayContext;
import io.unidatum.exchange.gateway.settings.Neighbours;
import io.unidatum.exchange.runtime.settings.EndpointList;
import io.unidatum.exchange.runtime.settings.Setting;
import java.util.List;

/** Settings of the gateway, including the addresses of the services that it uses. */
public final class GatewaySettings extends SettingGroup {
    private static final String HEALTH = "/health";
    private static final OptionalEndpoints LOCAL_PUBLISHER = OptionalEndpoints.of("127.0.0.1:9051");

    public final GatewayContext ctx = new GatewayContext();

    @Setting(
            name = "MARKET_DATA_FEED",
            label = "HOST:PORT",
            allowed = OptionalEndpoints.ALLOWED,
            text = "Feeds of all market data publishers. `run` derives it from MARKET_DATA_PORT. `none`: no "
                    + "publisher, and no tickers")
    private OptionalEndpoints feeds = OptionalEndpoints.of("127.0.0.1:9050");

    @Setting(
            name = "MARKET_DATA_STATUS",
            label = "HOST:PORT",
            allowed = OptionalEndpoints.ALLOWED,
            text = "Where the market data publishers serve /health. `run` derives it from MARKET_DATA_STATUS_PORT")
    private OptionalEndpoints marketDataStatus = LOCAL_PUBLISHER;

    @Setting(
            name = "LEDGER_STATUS",
            text = "Where the ledger adapters serve /health. `run` derives it from LEDGER_STATUS_PORT")
    public EndpointList ledgerStatus = EndpointList.of("127.0.0.1:9061");

    @Setting(
            name = "ACCOUNTS_STATUS",
            label = "HOST:PORT",
            allowed = OptionalEndpoints.ALLOWED,
            text = "Where the accounts services listen. Not set, or `none`: nobody can log in. `run` derives it from "
                    + "ACCOUNTS_PORT, and starts no such service with `none`")
    private OptionalEndpoints accountsStatus;

    @Override
    protected List<Object> owners() {
        return List.of(ctx, this);
    }

    /** Whether the exchange has market data publishers. */
    public boolean hasPublishers() {
        return !feeds.all().isEmpty();
    }

    /**
     * Returns the host:port at which each market data publisher serves its health.
     *
     * @throws UserError if only one of the two settings for publishers says that there are none.
     */
    public List<String> publishers() {
        // An operator who has no feeds need not override the default of the second setting too.
        if (!hasPublishers() && marketDataStatus.equals(LOCAL_PUBLISHER)) {
            return List.of();
        }
        if (hasPublishers() == marketDataStatus.all().isEmpty()) {
            throw new UserError("MARKET_DATA_FEED=" + feeds + " contradicts MARKET_DATA_STATUS=" + marketDataStatus
                    + ": list the publishers in both, or set both to none");
        }
        return marketDataStatus.all();
    }

    /** Returns the host:port of each accounts service. The list is empty if login is disabled. */
    public List<String> accounts() {
        return accountsStatus == null ? List.of() : accountsStatus.all();
    }

    /** Copies the service addresses into the gateway's context and returns them. */
    public Neighbours neighbours() {
        final Neighbours neighbours = ctx.neighbours;
        neighbours.feeds = feeds.all();
        neighbours.marketDataStatusUrls = new EndpointList(publishers()).urls(HEALTH);
        neighbours.ledgerStatusUrls = ledgerStatus.urls(HEALTH);
        neighbours.accounts = accounts();
        return neighbours;
    }
}
