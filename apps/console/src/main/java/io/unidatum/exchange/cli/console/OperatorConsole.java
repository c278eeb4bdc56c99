package io.unidatum.exchange.cli.console;

import io.unidatum.exchange.accounts.Passwords;
import io.unidatum.exchange.cli.operator.admin.AdminRunner;
import io.unidatum.exchange.cli.operator.monitor.MonitoredProcess;
import io.unidatum.exchange.cli.settings.SettingSource;
import io.unidatum.exchange.gateway.settings.TlsFiles;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.runtime.Ed25519Key;
import io.unidatum.exchange.web.Brand;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import org.agrona.CloseHelper;

/** Assembles and runs the services of the operators' page. Thread safe. */
final class OperatorConsole implements AutoCloseable {
    private final AdminRunner runner;
    private final AuditLog audit;
    private final Overview overview;
    private final ConsoleServer server;

    /** Starts to serve the page. The cluster need not be reachable yet. */
    OperatorConsole(
            final Path folder,
            final Address address,
            final Exchange exchange,
            final Rules rules,
            final Passwords passwords) {
        final InstantSource clock = InstantSource.system();
        audit = new AuditLog(folder.resolve("audit.jsonl"), clock);
        final PeopleFile file = new PeopleFile(folder.resolve("people.json"));
        runner = new AdminRunner(exchange.settings, exchange.key, exchange.members, exchange.ownHost);
        overview = new Overview(exchange.processes, new Alarms(exchange.prometheus));
        try {
            final PeopleService people = new PeopleService(
                    file,
                    new LoginService(
                            address.brand.name.text(), file, passwords, exchange.key, rules.isDevelopment, clock),
                    new LoginSessions(clock),
                    audit,
                    clock);
            final ApprovalService approvals = new ApprovalService(
                    new ConsoleActions(runner, exchange.key, clock),
                    audit,
                    new FourEyesRule(rules.limits, audit, clock),
                    new PendingApprovals(folder.resolve("waiting.json"), clock));
            server = new ConsoleServer(
                    address.host,
                    address.port,
                    address.tls,
                    address.brand,
                    new ConsoleRoutes(runner, people, approvals, audit, overview),
                    people);
        } catch (final RuntimeException ex) {
            CloseHelper.closeAll(overview, runner, audit);
            throw ex;
        }
    }

    /** The listen address, TLS files and branding. Port 0 selects an ephemeral port. */
    record Address(String host, int port, TlsFiles tls, Brand brand) {}

    /** The exchange to administer and the processes to monitor. {@code prometheus} is null if it is not configured. */
    record Exchange(
            SettingSource settings,
            Ed25519Key key,
            List<MemberEndpoints> members,
            String ownHost,
            List<MonitoredProcess> processes,
            String prometheus) {}

    /** The daily limit per operator and asset, and whether an invitation alone is enough to log in. */
    record Rules(Map<String, Long> limits, boolean isDevelopment) {}

    int port() {
        return server.port();
    }

    @Override
    public void close() {
        CloseHelper.closeAll(server, overview, runner, audit);
    }
}
