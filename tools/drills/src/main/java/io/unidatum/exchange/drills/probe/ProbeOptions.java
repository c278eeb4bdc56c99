package io.unidatum.exchange.drills.probe;

import io.vertx.core.net.SocketAddress;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import picocli.CommandLine;
import picocli.CommandLine.Option;

/** The options of {@code deploy/probe FOLDER start}. A function whose options are absent is not exercised. */
final class ProbeOptions {
    @Option(names = "--url", required = true, description = "The exchange's public https address.")
    URI url;

    @Option(names = "--trust", required = true, description = "A PEM file with the certificates to trust.")
    Path trust;

    @Option(names = "--exchange", required = true, description = "The operator's exchange command.")
    Path exchange;

    @Option(names = "--port-file", required = true, description = "Receives the control port once all functions work.")
    Path portFile;

    @Option(names = "--binary-port", description = "The public port of the binary API.")
    int binaryPort = 8100;

    @Option(names = "--fix-port", description = "The public port for FIX orders.")
    int fixPort = 8200;

    @Option(names = "--chain", description = "The anvil node on which ETH is deposited and withdrawn.")
    URI chain;

    @Option(names = "--mail", description = "HOST:PORT on which to receive the e-mail for signing up.")
    SocketAddress mail;

    @CommandLine.ArgGroup(exclusive = false)
    Endpoint webhook;

    /** The endpoint that receives webhooks. */
    static final class Endpoint {
        @Option(names = "--webhook-url", required = true, description = "The URL to register.")
        URI url;

        @Option(names = "--webhook-listen", required = true, description = "HOST:PORT on which to receive.")
        SocketAddress address;

        @Option(names = "--webhook-cert", description = "A PEM file with the certificate of an https URL.")
        String certificate;

        @Option(names = "--webhook-key", description = "A PEM file with the certificate's key.")
        String key;
    }

    static ProbeOptions parse(final String... arguments) {
        final ProbeOptions options = new ProbeOptions();
        new CommandLine(options)
                .registerConverter(SocketAddress.class, ProbeOptions::address)
                .parseArgs(arguments);
        return options;
    }

    int restPort() {
        return url.getPort() < 0 ? 443 : url.getPort();
    }

    /** Returns the given port at each address of the exchange's public name. */
    List<InetSocketAddress> addresses(final int port) throws UnknownHostException {
        return Stream.of(InetAddress.getAllByName(url.getHost()))
                .map(address -> new InetSocketAddress(address, port))
                .toList();
    }

    SSLContext tls() throws IOException, GeneralSecurityException {
        final KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        for (final Certificate certificate : trustedCertificates()) {
            store.setCertificateEntry("trusted-" + store.size(), certificate);
        }
        final TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init(store);
        final SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, factory.getTrustManagers(), null);
        return context;
    }

    private Collection<? extends Certificate> trustedCertificates() throws IOException, GeneralSecurityException {
        try (InputStream in = Files.newInputStream(trust)) {
            return CertificateFactory.getInstance("X.509").generateCertificates(in);
        }
    }

    private static SocketAddress address(final String hostAndPort) {
        final URI uri = URI.create("tcp://" + hostAndPort);
        return SocketAddress.inetSocketAddress(uri.getPort(), uri.getHost());
    }
}
