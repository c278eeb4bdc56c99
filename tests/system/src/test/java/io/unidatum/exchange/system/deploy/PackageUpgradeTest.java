package io.unidatum.exchange.system.deploy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which upgrades the Debian package refuses, with stand-ins for systemd, dpkg and a node. */
class PackageUpgradeTest {
    private static final String PREINST = "../../deploy/packages/src/control/preinst";
    private static final int STATUS_PORT_OFFSET = 6;

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource({
        "exchange@gateway, 12, 13, but the exchange is at 12",
        "exchange@node, 12, 12, is too old",
        "exchange@node, 13, 13, ''",
        "exchange@node, 12, 14, ''",
        "'', 12, 13, ''"
    })
    void shouldRefuseOnlyARollingUpgradeBelowTheLowestServedVersion(
            final String running, final int version, final int knownVersion, final String refusal) throws Exception {
        final byte[] health = "{\"encodingVersion\":%d,\"knownEncodingVersion\":%d}"
                .formatted(version, knownVersion)
                .getBytes(UTF_8);
        final HttpServer node = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        node.createContext("/health", exchange -> {
            exchange.sendResponseHeaders(200, health.length);
            exchange.getResponseBody().write(health);
            exchange.close();
        });
        node.start();
        try {
            final Process preinst = startPreinst(running, node.getAddress().getPort());
            final String output = new String(preinst.getInputStream().readAllBytes(), UTF_8);

            assertThat(preinst.waitFor()).as(output).isEqualTo(refusal.isEmpty() ? 0 : 1);
            assertThat(output).contains(refusal);
        } finally {
            node.stop(0);
        }
    }

    private Process startPreinst(final String running, final int statusPort) throws Exception {
        Files.writeString(
                Files.createDirectories(folder.resolve("etc/exchange")).resolve("hosts.env"),
                "CLUSTER_HOSTS=127.0.0.1\nCLUSTER_BASE_PORT=" + (statusPort - STATUS_PORT_OFFSET) + "\n");
        writeProgram("systemctl", "[ $1 = list-units ] && echo " + running);
        writeProgram("dpkg", "exit 0");
        final ProcessBuilder builder = new ProcessBuilder("sh", PREINST, "upgrade", "0.6.0").redirectErrorStream(true);
        builder.environment().put("PATH", folder + ":" + System.getenv("PATH"));
        builder.environment().put("DPKG_ROOT", folder.toString());
        return builder.start();
    }

    private void writeProgram(final String name, final String text) throws Exception {
        final Path program = Files.writeString(folder.resolve(name), "#!/bin/sh\n" + text + "\n");
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
    }
}
