package io.unidatum.exchange.cli.operator.status;

import io.unidatum.exchange.accounts.AccountsContext;
import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.running.Health;
import io.unidatum.exchange.cli.running.ProcessNames;
import io.unidatum.exchange.cli.settings.BindSettings;
import io.unidatum.exchange.cli.settings.ClusterSettings;
import io.unidatum.exchange.cli.settings.ComponentSettings;
import io.unidatum.exchange.cli.settings.DataCommand;
import io.unidatum.exchange.cli.settings.GatewaySettings;
import io.unidatum.exchange.cli.settings.LedgerSettings;
import io.unidatum.exchange.cli.settings.PublicTlsSettings;
import io.unidatum.exchange.cli.settings.UsesRunningSettings;
import io.unidatum.exchange.marketdata.MarketDataContext;
import io.unidatum.exchange.node.ExchangeNodeContext;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code exchange health}: prints the health of one process, for operators and health probes. */
@Command(
        name = "health",
        description = "Prints the /health of a process on this machine.",
        footer = {"", "Exit code 0 if it serves (HTTP 200), even if DEGRADED; else 1. 'status' fails for DEGRADED."})
public final class HealthCommand extends DataCommand implements UsesRunningSettings {
    private static final Pattern COPY = Pattern.compile("(.*[^-0-9])-([0-9])");

    @Mixin
    private BindSettings network;

    @Mixin
    private GatewaySettings gateway;

    @Mixin
    private PublicTlsSettings tls;

    @Mixin
    private ClusterSettings cluster;

    @Mixin
    private final ComponentSettings<ExchangeNodeContext> node = new ComponentSettings<>(new ExchangeNodeContext());

    @Mixin
    private final ComponentSettings<MarketDataContext> marketData = new ComponentSettings<>(new MarketDataContext());

    @Mixin
    private LedgerSettings ledger;

    @Mixin
    private final ComponentSettings<AccountsContext> accounts = new ComponentSettings<>(new AccountsContext());

    @Parameters(
            paramLabel = "PROCESS",
            arity = "0..1",
            defaultValue = "gateway",
            description =
                    "gateway (covers all processes), node, market-data, ledger or accounts; further instances are "
                            + "gateway-1 and so on")
    private String process;

    @Override
    public Integer call() {
        final String host = network.connectHost();
        final Matcher copied = COPY.matcher(process);
        final String part = copied.matches() ? copied.group(1) : process;
        final int copy = copied.matches() ? Integer.parseInt(copied.group(2)) : 0;
        final String endpoint =
                switch (part) {
                    case ProcessNames.GATEWAY -> host + ":" + (tls.healthPort(gateway) + copy);
                    case "node" -> host + ":" + nodeStatusPort(copied.matches() ? copy : node.get().memberId);
                    case ProcessNames.MARKET_DATA -> host + ":" + (marketData.get().statusPort + copy);
                    case ProcessNames.LEDGER -> host + ":" + (ledger.adapter.statusPort + copy);
                    case ProcessNames.ACCOUNTS -> host + ":" + accounts.get().port;
                    default -> throw new UserError(process + " must be gateway, node, market-data, ledger or accounts");
                };
        final Health.Response response = Health.of(endpoint);
        if (response.code() == 0) {
            throw new UserError("http://" + endpoint + "/health does not answer");
        }
        if (response.ok() && !response.isFrom(part)) {
            throw new UserError("another program than the " + part + " answers at http://" + endpoint + "/health");
        }
        out().println(response.body().toPrettyString());
        return response.ok() ? 0 : 1;
    }

    private int nodeStatusPort(final int memberId) {
        final int last = cluster.members().size() - 1;
        if (memberId > last) {
            throw new UserError("there is no node-" + memberId + ": the cluster's last member is node-" + last);
        }
        return cluster.members().get(memberId).statusPort();
    }
}
