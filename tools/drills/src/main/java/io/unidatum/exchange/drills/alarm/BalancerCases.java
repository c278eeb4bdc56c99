package io.unidatum.exchange.drills.alarm;

import io.unidatum.exchange.drills.fault.ExternalCommands;
import io.unidatum.exchange.driver.FreePorts;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.agrona.CloseHelper;

/** Alert cases for a real HAProxy with the project's configuration, and for the certificate that it serves. */
final class BalancerCases {
    private static final String LIMIT = "BALANCER_MAX_CONNECTIONS";
    private static final int LOW_LIMIT = 20;

    /** This is over 80 % of the low limit, and leaves room for Prometheus. */
    private static final int CLIENTS = 17;

    private final List<Socket> clients = new ArrayList<>();
    private ExternalProgram haproxy;
    private Path certificate;
    private int port;

    private BalancerCases() {}

    static AlarmCase brokenBalancer() {
        final BalancerCases balancer = new BalancerCases();
        return AlarmCase.when(
                        "kill -9 of HAProxy, whose configuration has meanwhile got the wrong gateways",
                        target -> {
                            balancer.start(target, 90);
                            balancer.haproxy.environment().put("GATEWAY", ExternalProgram.freeAddress());
                            balancer.haproxy.kill();
                        },
                        "BalancerDown")
                .follow(
                        "check its log and start it again",
                        target -> balancer.haproxy.begin(),
                        "BalancerWithoutGateway")
                .follow(
                        "correct their addresses in its configuration",
                        target -> balancer.restart(target, Map.of("GATEWAY", gateway(target))))
                .needs(AlarmTestExchange.Need.HAPROXY);
    }

    static AlarmCase crowdedBalancer() {
        final BalancerCases balancer = new BalancerCases();
        return AlarmCase.when(
                        CLIENTS + " clients connect to an HAProxy that allows " + LOW_LIMIT,
                        target -> {
                            balancer.start(target, 90);
                            balancer.connectClients();
                        },
                        "BalancerNearlyFull")
                .follow("raise `BALANCER_MAX_CONNECTIONS`", target -> {
                    balancer.restart(target, Map.of(LIMIT, "100"));
                    balancer.connectClients();
                    target.prometheus()
                            .awaitResult("haproxy_process_current_connections >= " + CLIENTS
                                    + " unless on () ALERTS{alertname='BalancerNearlyFull'}");
                    CloseHelper.closeAll(balancer.clients);
                })
                .needs(AlarmTestExchange.Need.HAPROXY);
    }

    static AlarmCase expiringCertificate() {
        final BalancerCases balancer = new BalancerCases();
        return AlarmCase.when(
                        "HAProxy serves a certificate that expires tomorrow",
                        target -> {
                            balancer.start(target, 1);
                            balancer.probe(target);
                        },
                        "CertificateExpiring",
                        "CertificateAboutToExpire")
                .follow("renew the certificate", target -> {
                    balancer.issueCertificate(90);
                    balancer.restart(target, Map.of());
                    target.prometheus().awaitResult("probe_ssl_earliest_cert_expiry - time() > 89 * 86400");
                })
                .needs(AlarmTestExchange.Need.HAPROXY)
                .needs(AlarmTestExchange.Need.BLACKBOX_EXPORTER);
    }

    private void start(final AlarmTestExchange target, final int certificateDays) throws IOException {
        final Path folder = target.newFolder("balancer");
        certificate = folder.resolve("public.pem");
        issueCertificate(certificateDays);
        port = FreePorts.contiguous(2);
        final String metrics = "127.0.0.1:" + (port + 1);
        final String configuration = AlarmRules.resource("haproxy.cfg")
                // The unused listeners get abstract sockets, so that they need no ports.
                .replaceAll("bind [\\d.]*:(?!8000|8405)(\\d+)", "bind abns@" + folder.getFileName() + "-$1")
                .replace("bind :8000", "bind 127.0.0.1:" + port)
                .replace("bind :8405", "bind " + metrics)
                .replaceAll("\\{INNER}[\\d.:]+", "{GATEWAY}");
        final Path file = Files.writeString(folder.resolve("haproxy.cfg"), configuration);
        haproxy = new ExternalProgram(target, "balancer", "haproxy", "-db", "-f", file.toString());
        haproxy.environment().put("GATEWAY", gateway(target));
        haproxy.environment().put("TLS", "ssl crt " + certificate);
        haproxy.environment().put("CONNECTIONS_PER_ADDRESS", "100");
        haproxy.environment().put(LIMIT, Integer.toString(LOW_LIMIT));
        target.begin(haproxy);
        target.prometheus().watch("balancer", metrics);
    }

    /** Waits for metrics of the new process, because their absence alone would end an alert. */
    private void restart(final AlarmTestExchange target, final Map<String, String> settings) {
        haproxy.kill();
        haproxy.environment().putAll(settings);
        final long killedS = System.currentTimeMillis() / 1000;
        haproxy.begin();
        target.prometheus()
                .awaitResult(
                        "haproxy_process_start_time_seconds >= " + killedS + " and haproxy_process_uptime_seconds > 1");
    }

    private void probe(final AlarmTestExchange target) throws IOException {
        final String address = ExternalProgram.freeAddress();
        final Path modules =
                Files.writeString(certificate.resolveSibling("blackbox.yml"), AlarmRules.resource("blackbox.yml"));
        target.begin(new ExternalProgram(
                target,
                "certificate",
                "prometheus-blackbox-exporter",
                "--config.file=" + modules,
                "--web.listen-address=" + address));
        target.prometheus().watch("certificate", "127.0.0.1:" + port, "exporter: '" + address + "'");
    }

    private void issueCertificate(final int days) {
        ExternalCommands.run(
                "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -subj /CN=localhost"
                        + " -days " + days + " -out " + certificate + " -keyout " + certificate + ".key");
    }

    private void connectClients() throws IOException {
        for (int i = 0; i < CLIENTS; i++) {
            clients.add(new Socket("127.0.0.1", port));
        }
    }

    private static String gateway(final AlarmTestExchange target) {
        return target.exchange().host() + ":" + target.exchange().ports().rest(0);
    }
}
