package io.unidatum.exchange.cli.settings;

import io.unidatum.exchange.gateway.GatewayContext;
import io.unidatum.exchange.gateway.settings.Neighbours;
import io.unidatum.exchange.runtime.settings.EndpointList;
import io.unidatum.exchange.runtime.settings.Setting;
import java.util.List;

/** Settings of the gateway, including the addresses of the services that it uses. */
public final class GatewaySettings extends SettingGroup {
    private static final String HEALTH = "/health";

    public final GatewayContext ctx = new GatewayContext();

    @Setting(
            name = "MARKET_DATA_FEED",
            text = "Feeds of all market data publishers. `run` derives it from MARKET_DATA_PORT")
    private EndpointList feeds = EndpointList.of("127.0.0.1:9050");

    @Setting(
            name = "MARKET_DATA_STATUS",
            text = "Where the market data publishers serve /health. `run` derives it from MARKET_DATA_STATUS_PORT")
    public EndpointList marketDataStatus = EndpointList.of("127.0.0.1:9051");

    @Setting(
            name = "LEDGER_STATUS",
            text = "Where the ledger adapters serve /health. `run` derives it from LEDGER_STATUS_PORT")
    public EndpointList ledgerStatus = EndpointList.of("127.0.0.1:9061");

    @Setting(
            name = "ACCOUNTS_STATUS",
            text = "Where the accounts services listen. Not set: nobody can log in, and only operators open accounts. "
                    + "`run` derives it from ACCOUNTS_PORT")
    private EndpointList accountsStatus;

    @Override
    protected List<Object> owners() {
        return List.of(ctx, this);
    }

    /** Returns the host:port of each accounts service. The list is empty if login is disabled. */
    public List<String> accounts() {
        return accountsStatus == null ? List.of() : accountsStatus.all();
    }

    /** Copies the service addresses into the gateway's context and returns them. */
    public Neighbours neighbours() {
        final Neighbours neighbours = ctx.neighbours;
        neighbours.feeds = feeds.all();
        neighbours.marketDataStatusUrls = marketDataStatus.urls(HEALTH);
        neighbours.ledgerStatusUrls = ledgerStatus.urls(HEALTH);
        neighbours.accounts = accounts();
        return neighbours;
    }
}
