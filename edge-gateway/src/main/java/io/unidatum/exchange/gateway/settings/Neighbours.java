package io.unidatum.exchange.gateway.settings;

import io.unidatum.exchange.protocol.FeedLayout;
import io.unidatum.exchange.runtime.RedisAddress;
import io.unidatum.exchange.runtime.settings.Checks;
import java.time.Duration;
import java.util.List;

/** The other processes that a gateway reads from or watches, except for the cluster. Not thread safe. */
public final class Neighbours {
    /** The host:port of each md-publisher. The gateway subscribes to all; without any, it has no tickers. */
    public List<String> feeds = List.of("127.0.0.1:" + FeedLayout.DEFAULT_PORT);

    /** The address at which the md-publisher reaches this machine. */
    public String feedLocalHost = "127.0.0.1";

    /** The JDBC URL of the PostgreSQL database with the order history. An empty string disables history. */
    public String postgresUrl = "";

    public String postgresUser = "";

    public String postgresPassword = "";

    /** The Redis address probed for {@code /health}; null disables the probe. */
    public RedisAddress redis;

    /** The status URLs of the md-publishers, such as http://host:9051/health; empty if they are not watched. */
    public List<String> marketDataStatusUrls = List.of();

    /** The status URLs of the ledger-adapters, such as http://host:9061/health; empty if they are not watched. */
    public List<String> ledgerStatusUrls = List.of();

    /** The host:port of each accounts service instance. An empty list disables browser login. */
    public List<String> accounts = List.of();

    /** The interval between health probes. */
    public Duration healthInterval = Duration.ofSeconds(1);

    public void conclude() {
        feeds.forEach(feed -> Checks.endpoint("feeds", feed));
        marketDataStatusUrls.forEach(url -> Checks.url("marketDataStatusUrls", url));
        ledgerStatusUrls.forEach(url -> Checks.url("ledgerStatusUrls", url));
        accounts.forEach(address -> Checks.endpoint("accounts", address));
        Checks.check(
                postgresUrl.isEmpty() || postgresUrl.startsWith("jdbc:postgresql:"),
                "postgresUrl: '" + postgresUrl + "' does not begin with jdbc:postgresql:");
        Checks.check(healthInterval.compareTo(Duration.ofMillis(50)) >= 0, "healthInterval: shorter than 50 ms");
    }
}
