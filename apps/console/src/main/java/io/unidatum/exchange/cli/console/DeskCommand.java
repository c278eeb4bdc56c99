package io.unidatum.exchange.cli.console;

import io.unidatum.exchange.accounts.Passwords;
import io.unidatum.exchange.cli.operator.monitor.MonitoredProcess;
import io.unidatum.exchange.cli.running.RequiredPorts;
import io.unidatum.exchange.cli.serving.Serving;
import io.unidatum.exchange.cli.settings.BindSettings;
import io.unidatum.exchange.cli.settings.ClusterCommand;
import io.unidatum.exchange.cli.settings.ComponentSettings;
import io.unidatum.exchange.cli.settings.DeskSettings;
import io.unidatum.exchange.cli.settings.GatewaySettings;
import io.unidatum.exchange.cli.settings.GatewayStatusSettings;
import io.unidatum.exchange.cli.settings.InstanceCountSettings;
import io.unidatum.exchange.cli.settings.OperatorSettings;
import io.unidatum.exchange.cli.settings.ProcessCommand;
import io.unidatum.exchange.cli.settings.PublicTlsSettings;
import io.unidatum.exchange.cli.settings.SettingSource;
import io.unidatum.exchange.cli.settings.UsesRunningSettings;
import io.unidatum.exchange.gateway.settings.TlsFiles;
import io.unidatum.exchange.runtime.Ed25519Key;
import io.unidatum.exchange.runtime.settings.Checks;
import io.unidatum.exchange.web.Brand;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code exchange desk}: the operators' page. */
@Command(
        name = "desk",
        description = {
            "Serves the operators' page until Ctrl-C: health, markets, accounts, withdrawals, alerts, audit log.",
            "It signs with the operator's key (OPERATOR_KEY_FILE) for people who log in."
        },
        footer = {
            "",
            "Example: exchange desk --invite ana --roles owner,treasury",
            "prints a link, valid for an hour, with which Ana chooses her password. It also replaces a lost one."
        })
public final class DeskCommand extends ClusterCommand implements UsesRunningSettings, ProcessCommand {
    private static final String ALL_ROLES = "support,markets,treasury,owner";

    @Mixin
    private OperatorSettings operator;

    @Mixin
    private GatewaySettings gateway;

    @Mixin
    private GatewayStatusSettings gatewayStatus;

    @Mixin
    private InstanceCountSettings copies;

    @Mixin
    private PublicTlsSettings tls;

    @Mixin
    private DeskSettings desk;

    @Mixin
    private final ComponentSettings<Brand> brand = new ComponentSettings<>(new Brand());

    @Option(names = "--invite", paramLabel = "NAME", description = "Print a link that invites someone, and exit")
    private String invited;

    @Option(
            names = "--roles",
            paramLabel = "ROLES",
            defaultValue = ALL_ROLES,
            description = "With --invite: viewer, support, markets, treasury, owner; separate several with commas")
    private String roles;

    private final SettingSource source;

    public DeskCommand(final SettingSource source) {
        this.source = source;
    }

    @Override
    public void checkSettings(final Predicate<String> isGiven) {
        Checks.check(
                invited != null || tls.files(data).isPresent() || tls.byProxy || isLoopback(desk.host),
                "DESK_HOST=" + desk.host
                        + ": passwords would cross the network in plaintext. Leave it out and use "
                        + "SSH (ssh -L), or set TLS_CERT_FILE and TLS_KEY_FILE, or TLS_BY_PROXY=true");
    }

    @Override
    public Integer call() {
        final Ed25519Key key = operator.key(data);
        if (invited != null) {
            print(link(key, ConsoleUser.checkName(invited), Role.parse(roles)));
            return 0;
        }
        final TlsFiles files = tls.files(data);
        if (gateway.ctx.testAccounts && desk.port == new DeskSettings().port) {
            // The vault started by 'run' has the same default port. The link printed below shows the actual port.
            desk.port = RequiredPorts.portOrEphemeral(desk.host, desk.port);
        }
        final Brand branding = brand.get();
        branding.logoFile = branding.logoFile == null ? null : data.resolve(branding.logoFile);
        return Serving.until("desk", data, serving -> {
            final OperatorConsole running = new OperatorConsole(
                    data.dataDir().resolve("desk"),
                    new OperatorConsole.Address(desk.host, desk.port, files, branding),
                    new OperatorConsole.Exchange(
                            source, key, cluster.members(), network.ownHost(), processes(), desk.prometheus()),
                    new OperatorConsole.Rules(desk.limits(), gateway.ctx.testAccounts),
                    new Passwords());
            if (gateway.ctx.testAccounts) {
                // Anyone can already use the test accounts of this exchange, so it is safe to print an invitation.
                print("The operators' page, link valid for an hour: " + link(key, "developer", Role.parse(ALL_ROLES)));
            }
            return running;
        });
    }

    private void print(final String line) {
        out().println(line);
        out().flush();
    }

    private String link(final Ed25519Key key, final String name, final Set<Role> given) {
        final String scheme = tls.files(data).isPresent() ? "https" : "http";
        return scheme + "://" + BindSettings.connectHost(desk.host) + ":" + desk.port + "/#invitation="
                + new Invitation(name, given, System.currentTimeMillis()).sign(key);
    }

    private List<MonitoredProcess> processes() {
        final List<String> gateways =
                gatewayStatus.orLocal(network.connectHost(), tls.healthPort(gateway), copies.gateways);
        return MonitoredProcess.all(cluster.members(), gateways, gateway);
    }

    private static boolean isLoopback(final String host) {
        try {
            return InetAddress.getByName(host).isLoopbackAddress();
        } catch (final UnknownHostException ex) {
            return false;
        }
    }
}
