package io.unidatum.exchange.cli.operator.drill;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.operator.admin.action.AdminAction;
import io.unidatum.exchange.cli.operator.admin.action.Durations;
import io.unidatum.exchange.protocol.Decimal8;
import io.unidatum.exchange.runtime.http.BoundedHttpClient;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Option;

/** The options of {@code exchange drill live}. Read-only after parsing. */
final class LiveOptions {
    /** In place of a file's name: standard input or output. */
    static final Path STANDARD = Path.of("-");

    private static final Duration SHORTEST = Duration.ofSeconds(5);
    private static final Duration LONGEST = Duration.ofHours(1);

    @Option(
            names = "--url",
            paramLabel = "URL",
            required = true,
            split = ",",
            description = "Address of the REST API, such as https://exchange.example.com. Several are used in turn")
    private List<URI> urls;

    @Option(
            names = "--ca-file",
            paramLabel = "FILE",
            description = "PEM certificates to trust at that address; default: the JDK's authorities")
    private Path caFile;

    @Option(
            names = "--key-file",
            paramLabel = "FILE",
            required = true,
            description = "The output of 'exchange admin api-key' for the drill's account; - for standard input")
    private Path keyFile;

    @Option(names = "--market", paramLabel = "SYMBOL", required = true, description = "Market of the probes")
    String market;

    @Option(
            names = "--price",
            paramLabel = "PRICE",
            description = "Price of the probes, for a market without bids; default: half of the market's price")
    private String price;

    @Option(
            names = "--fault",
            paramLabel = "COMMAND",
            description = "Shell command that causes the fault and repairs it. It gets the variables LEADER (a member "
                    + "id) and LEADER_HOST, and the report quotes it. Default: you cause the fault by hand")
    String fault;

    @Option(
            names = "--duration",
            paramLabel = "TIME",
            description = "Time to probe for, after the fault's command if any")
    private String duration = "1m";

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            description = "Time allowed for the fault's command, for the recovery, and for each check")
    private String timeout = "5m";

    @Option(
            names = "--report",
            paramLabel = "FILE",
            required = true,
            description = "New HTML file for the report; - for standard output")
    Path report;

    PublicApi api() {
        return new PublicApi(urls.stream().map(LiveOptions::address).toList(), key(), certificates());
    }

    /** Returns the operator's price, or null. */
    BigDecimal price() {
        return price == null ? null : Decimal8.toBigDecimal(AdminAction.decimal(price));
    }

    Duration duration() {
        return time("--duration", duration);
    }

    Duration timeout() {
        return time("--timeout", timeout);
    }

    private static Duration time(final String option, final String text) {
        final Duration time = Duration.ofNanos(Durations.parse(text));
        if (time.compareTo(SHORTEST) < 0 || time.compareTo(LONGEST) > 0) {
            throw new UserError(option + " must be from 5s to 1h");
        }
        return time;
    }

    private static String address(final URI url) {
        final String text = url.toString().replaceFirst("/$", "");
        if (!text.matches("https?://[^/?#@]+")) {
            throw new UserError("--url must be http:// or https:// and a host, without a path or credentials");
        }
        return text;
    }

    private ProbeKey key() {
        try {
            if (keyFile.equals(STANDARD)) {
                return ProbeKey.read(System.in);
            }
            try (InputStream input = Files.newInputStream(keyFile)) {
                return ProbeKey.read(input);
            }
        } catch (final IOException ex) {
            throw new UserError("--key-file " + keyFile + " cannot be read");
        }
    }

    private List<Certificate> certificates() {
        try {
            return caFile == null ? null : BoundedHttpClient.certificates(caFile);
        } catch (final IOException | CertificateException ex) {
            throw new UserError("--ca-file must name a file of certificates in PEM: " + ex);
        }
    }
}
