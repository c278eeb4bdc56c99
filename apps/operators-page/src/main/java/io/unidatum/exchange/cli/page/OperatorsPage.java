package io.unidatum.exchange.cli.page;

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
final class OperatorsPage implements AutoCloseable {
    private final AdminRunner runner;
    private final AuditLog audit;
    private final Overview overview;
    private final LoginSessions sessions;
    private final FailedLogIns failedLogIns;
    private final Housekeeping housekeeping = new Housekeeping();
    private final PageServer server;

    /** Starts to serve the page. The cluster need not be reachable yet. */
    OperatorsPage(
            final Path folder,
            final Address address,
            final Exchange exchange,
            final Rules rules,
            final Passwords passwords) {
        final InstantSource clock = InstantSource.system();
        audit = new AuditLog(folder.resolve("audit.jsonl"), clock);
        final PeopleFile file = new PeopleFile(folder.resolve(PeopleFile.NAME));
        sessions = new LoginSessions(audit, clock);
        failedLogIns = new FailedLogIns(audit, clock);
        runner = new AdminRunner(exchange.settings, exchange.key, exchange.members, exchange.ownHost);
        overview = new Overview(exchange.processes, new Alarms(exchange.prometheus));
        try {
            final PendingApprovals waiting = new PendingApprovals(folder.resolve("waiting.json"), audit, clock);
            final OrphanedSupportRequests orphans =
                    new OrphanedSupportRequests(folder.resolve("former-support.json"), runner.database(), audit);
            final OperatorAccess access =
                    new OperatorAccess(file, sessions, waiting, orphans, new InvitationNotices(folder), audit, clock);
            final LoginService logins = new LoginService(
                    new LoginService.Settings(address.brand.name.text(), passwords, exchange.key, rules.isDevelopment),
                    file,
                    access,
                    new LoginGuard(folder.resolve("log-ins.json"), clock),
                    failedLogIns,
                    audit,
                    clock);
            final PeopleService people = new PeopleService(file, logins, sessions, audit, access);
            final OperatorActions operators = new OperatorActions(file, access, audit, exchange.key, clock);
            final ApprovalService approvals = new ApprovalService(
                    new PageActions(runner, operators),
                    audit,
                    new FourEyesRule(rules.limits, operators, audit, clock),
                    waiting,
                    file);
            server = new PageServer(
                    address.host,
                    address.port,
                    address.tls,
                    address.brand,
                    new PageRoutes(runner, people, approvals, audit, overview),
                    people);
            housekeeping.start(List.of(
                    access::readNotices,
                    access::endUnauthorisedRequests,
                    waiting::endExpired,
                    sessions::endExpired,
                    failedLogIns::endPeriodIfDue,
                    orphans::reject));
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
        CloseHelper.closeAll(server, housekeeping, sessions, failedLogIns, overview, runner, audit);
    }
}
