package io.unidatum.exchange.accounts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.driver.FreePorts;
import io.unidatum.exchange.testing.Tool;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Debian's Postfix on loopback, with the package's default settings and a self-signed certificate. It has no queue
 * manager and no SMTP client, so accepted messages stay in its queue and cannot leave this machine.
 */
final class LocalPostfix implements AutoCloseable {
    /** Accepts every message. */
    static final int RELAY = 0;
    /** Refuses a sender of its own domain who has no mailbox. */
    static final int CHECKS_SENDER = 1;
    /** Does not relay for this host. */
    static final int DENIES_RELAY = 2;
    /** Refuses each message after its data. */
    static final int REFUSES_DATA = 3;
    /** Calls every other domain's recipients unknown, as Debian's choice "Local only" does. */
    static final int LOCAL_ONLY = 4;

    private static final String SETTINGS = """
            queue_directory = %1$s/queue
            data_directory = %1$s/data
            daemon_directory = %2$s
            meta_directory = %1$s
            import_environment = MAIL_CONFIG LD_LIBRARY_PATH
            maillog_file = /dev/stdout
            mail_owner = mail
            setgid_group = daemon
            myhostname = relay.test
            mydestination = relay.test
            inet_interfaces = 127.0.0.1
            inet_protocols = ipv4
            mynetworks = 127.0.0.0/8
            alias_maps =
            local_recipient_maps = inline:{known=yes}
            smtpd_peername_lookup = no
            in_flow_delay = 0
            smtpd_tls_cert_file = %1$s/tls.pem
            smtpd_tls_key_file = %1$s/tls.pem
            """;
    private static final String SERVICES = """
            127.0.0.1:%d inet n - n - - smtpd
            127.0.0.1:%d inet n - n - - smtpd -o smtpd_reject_unlisted_sender=yes
            127.0.0.1:%d inet n - n - - smtpd -o smtpd_relay_restrictions=reject_unauth_destination
            127.0.0.1:%d inet n - n - - smtpd -o smtpd_end_of_data_restrictions=reject
            127.0.0.1:%d inet n - n - - smtpd -o rewrite_service_name=local-only
            rewrite unix - - n - - trivial-rewrite
            local-only unix - - n - - trivial-rewrite -o default_transport=error
            cleanup unix n - n - 0 cleanup
            tlsmgr unix - - n - 1 tlsmgr
            proxymap unix - - n - - proxymap
            postlog unix-dgram n - n - 1 postlogd
            """;

    private final int port = FreePorts.contiguous(LOCAL_ONLY + 1);
    private final Path folder;
    private final Process master;

    LocalPostfix(final Path folder) throws IOException, InterruptedException {
        this.folder = folder;
        final Path daemons = Tool.POSTFIX.path().toRealPath().getParent();
        makeFolders();
        makeCertificate();
        final Path defaults = daemons.resolve("../../../share/postfix");
        Files.writeString(
                folder.resolve("main.cf"),
                Files.readString(defaults.resolve("main.cf.debian"))
                        + Files.readString(defaults.resolve("main.cf.tls")).replaceAll(".*snakeoil.*", "")
                        + SETTINGS.formatted(folder, daemons));
        Files.writeString(
                folder.resolve("master.cf"), SERVICES.formatted(port, port + 1, port + 2, port + 3, port + 4));
        final ProcessBuilder builder = new ProcessBuilder(daemons + "/master", "-s", "-c", folder.toString())
                .redirectErrorStream(true)
                .redirectOutput(
                        ProcessBuilder.Redirect.appendTo(folder.resolve("log").toFile()));
        builder.environment().put("LD_LIBRARY_PATH", daemons.getParent().toString());
        master = builder.start();
        await().ignoreExceptions().until(() -> !master.isAlive() || isListening());
        assertThat(master.isAlive()).as(log()).isTrue();
    }

    private void makeFolders() throws IOException {
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
        Files.createDirectories(folder.resolve("queue/pid"));
        for (final String name : List.of("data", "queue/incoming", "queue/private", "queue/public")) {
            Files.setOwner(
                    Files.createDirectories(folder.resolve(name)),
                    folder.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("mail"));
        }
    }

    private void makeCertificate() throws IOException, InterruptedException {
        final String command = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes"
                + " -subj /CN=relay.test -keyout tls.pem -out tls.pem";
        final Process openssl = new ProcessBuilder(command.split(" "))
                .directory(folder.toFile())
                .start();
        assertThat(openssl.waitFor()).isZero();
    }

    private boolean isListening() throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port + LOCAL_ONLY)) {
            return socket.isConnected();
        }
    }

    /** Returns the host and port of one of the services. */
    String address(final int service) {
        return "localhost:" + (port + service);
    }

    /** Returns the queue files, in which each line of a message is readable. */
    List<String> accepted() throws IOException {
        final List<String> messages = new ArrayList<>();
        try (Stream<Path> files = Files.list(folder.resolve("queue/incoming"))) {
            for (final Path file : files.toList()) {
                messages.add(Files.readString(file, StandardCharsets.ISO_8859_1));
            }
        }
        return messages;
    }

    String log() throws IOException {
        return Files.readString(folder.resolve("log"));
    }

    @Override
    public void close() {
        master.descendants().forEach(ProcessHandle::destroyForcibly);
        master.destroyForcibly().onExit().join();
    }
}
