package io.unidatum.exchange.cli.page;

import io.unidatum.exchange.accounts.Passwords;
import io.unidatum.exchange.cli.operator.admin.action.OperatorRole;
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
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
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
            "prints a link, valid for an hour, with which Ana chooses her password.",
            "Without --roles, it replaces an operator's lost password, and keeps the roles."
        })
public final class DeskCommand extends ClusterCommand implements UsesRunningSettings, ProcessCommand {
    /** Holds the port of a page that may have chosen its own. */
    private static final String PORT_FILE = "port";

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
            description = "With --invite: viewer, support, markets, treasury, owner; separate several with commas. "
                    + "Other roles end at once. Default: the operator's present roles; all for the first operator")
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
            invite(key);
            return 0;
        }
        final TlsFiles files = tls.files(data);
        if (mayChoosePort()) {
            desk.port = RequiredPorts.portOrEphemeral(desk.host, desk.port);
            portFile().write(desk.port);
        }
        final Brand branding = brand.get();
        branding.logoFile = branding.logoFile == null ? null : data.resolve(branding.logoFile);
        return Serving.until("desk", data, serving -> {
            final OperatorsPage running = new OperatorsPage(
                    folder(),
                    new OperatorsPage.Address(desk.host, desk.port, files, branding),
                    new OperatorsPage.Exchange(
                            source, key, cluster.members(), network.ownHost(), processes(), desk.prometheus()),
                    new OperatorsPage.Rules(desk.limits(), gateway.ctx.testAccounts),
                    new Passwords());
            if (gateway.ctx.testAccounts) {
                // Anyone can already use the test accounts of this exchange, so it is safe to print an invitation.
                final Invitation invitation =
                        new Invitation("developer", EnumSet.allOf(OperatorRole.class), System.currentTimeMillis());
                report("The operators' page, link valid for an hour: " + link(key, invitation));
            }
            return running;
        });
    }

    private void invite(final Ed25519Key key) {
        final Invitation invitation = new Invitation(
                PageUser.checkName(invited),
                roles == null ? null : OperatorRole.parse(roles),
                System.currentTimeMillis());
        // The page decides when the link is opened. This only refuses early what the page would refuse.
        invitation.grant(new PeopleFile(folder().resolve(PeopleFile.NAME)));
        // The first invitation takes nothing away, so it need not wait for the page's first start.
        if (roles != null || Files.exists(folder())) {
            new InvitationNotices(folder()).post(invitation);
        }
        if (mayChoosePort()) {
            desk.port = portFile().read().orElse(desk.port);
        }
        report(link(key, invitation));
    }

    /** The vault that {@code run} starts has the same default port. */
    private boolean mayChoosePort() {
        return gateway.ctx.testAccounts && desk.port == new DeskSettings().port;
    }

    private JsonFile<Integer> portFile() {
        return new JsonFile<>(folder().resolve(PORT_FILE), Integer.class);
    }

    private Path folder() {
        return data.dataDir().resolve("desk");
    }

    private String link(final Ed25519Key key, final Invitation invitation) {
        final String scheme = tls.files(data).isPresent() ? "https" : "http";
        return scheme + "://" + BindSettings.connectHost(desk.host) + ":" + desk.port + "/#invitation="
                + invitation.sign(key);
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
