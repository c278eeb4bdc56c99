package io.unidatum.exchange.accounts;

import io.unidatum.exchange.client.ComponentContext;
import io.unidatum.exchange.runtime.Ed25519Key;
import io.unidatum.exchange.runtime.OperatorChecks;
import io.unidatum.exchange.runtime.Plural;
import io.unidatum.exchange.runtime.settings.Checks;
import io.unidatum.exchange.runtime.settings.Secret;
import io.unidatum.exchange.runtime.settings.Setting;
import io.unidatum.exchange.runtime.settings.TextForm;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.time.Duration;
import javax.sql.DataSource;

/** Configuration of an {@link AccountsService}. Not thread safe; must not be modified after launch. */
public final class AccountsContext extends ComponentContext {
    /** Development-only value of MAIL_SERVER: e-mail is returned in the response or logged instead of being sent. */
    public static final String SHOW = "show";

    /** Number of user accounts that a development exchange creates in advance and funds with test money. */
    public static final int PLAY_ACCOUNTS = 20;

    /** Tests use 0 to bind an ephemeral port. */
    @Setting(name = "ACCOUNTS_PORT", text = "Port on which the accounts service serves gateways and /health")
    public int port = 9_081;

    /** The file that holds {@link #key}. The caller loads it; the service does not. */
    @Setting(
            name = "ACCOUNTS_KEY_FILE",
            text = "Ed25519 key with which the accounts service opens accounts and creates their keys")
    public Path keyFile = Path.of("DATA_DIR/secrets/accounts.key");

    @Setting(name = "SIGN_UP", text = "Whether users can open accounts themselves. `run` allows it in development")
    public boolean signUpOpen;

    @Setting(
            name = "MAIL_SERVER",
            text = "Server that sends e-mail: smtp://USER:PASSWORD@HOST:PORT, or smtps://. Development only: `show` "
                    + "sends nothing and shows the messages to anyone who asks; `run` uses it")
    public Secret mailServer;

    @Setting(name = "MAIL_SENDER", label = "ADDRESS", form = TextForm.MAIL_ADDRESS, text = "Sender address of e-mail")
    public String mailSender = "exchange@localhost";

    @Setting(
            name = "PUBLIC_URL",
            text = "Address of the trading page, for links in e-mail. `run` derives it from REST_PORT")
    public URI publicUrl = URI.create("http://localhost:8000");

    @Setting(name = "SESSION_HOURS", max = 168, allowed = "hours", text = "How long users stay logged in")
    public Duration sessionLife = Duration.ofHours(24);

    @Setting(
            name = "ADDRESS_WAIT_MINUTES",
            min = 0,
            max = 43_200,
            allowed = "minutes",
            text = "How long a new withdrawal address, a new e-mail address, the removal of a second factor and the "
                    + "closing of an account wait, so that the owner can stop them. `run` sets 1")
    public Duration addressWait = Duration.ofHours(24);

    /** The exchange's name in e-mail, authenticator apps and passkeys. The caller takes it from BRAND_NAME. */
    public String brandName = "Exchange";

    /** The signing key of the principal with the {@code accounts} role. */
    public Ed25519Key key;

    /** An unpooled source of PostgreSQL connections. */
    public DataSource database;

    /** The operator's external screening of new customers. */
    public OperatorChecks checks = OperatorChecks.none();

    /** Argon2 memory cost in KiB. It must stay the same for a given database; tests use a lower value. */
    public int passwordMemoryKb = Passwords.MEMORY_KB;

    /** How often to check the database for e-mail to send and requests to execute. Tests use a lower value. */
    public Duration pollInterval = Duration.ofSeconds(1);

    void conclude() {
        checkSettings();
        Checks.check(key != null, "key: the Ed25519 key of the role accounts is needed");
        Checks.check(database != null, "database: PostgreSQL is needed");
        checkMailServer();
    }

    /** Throws {@link IllegalArgumentException} if MAIL_SERVER is malformed. */
    public void checkMailServer() {
        Checks.check(
                mailServer().isEmpty() || isDevelopment() || isServer(mailServer()),
                "MAIL_SERVER must be smtp://USER:PASSWORD@HOST:PORT or smtps://...; special characters of user and"
                        + " password are written as %XX");
    }

    private static boolean isServer(final String text) {
        try {
            final URI server = new URI(text);
            return text.matches("smtps?://.+") && server.getHost() != null;
        } catch (final URISyntaxException ex) {
            return false;
        }
    }

    /** Returns whether this is development mode, in which e-mail is displayed instead of sent. */
    public boolean isDevelopment() {
        return SHOW.equals(mailServer());
    }

    /** Returns the SMTP URL, {@link #SHOW}, or an empty string if no mail server is configured. */
    String mailServer() {
        return mailServer == null ? "" : mailServer.value();
    }

    /** Returns the URL of the trading page without a trailing slash, for building links. */
    String publicUrl() {
        return publicUrl.toString().replaceAll("/$", "");
    }

    /** Ends the text of an e-mail with the exchange's name. */
    String signed(final String text) {
        return text + "\n" + brandName + "\n";
    }

    /** Describes the waiting period of security-sensitive changes for use in e-mail, such as "in 24 hours". */
    String describeWaitingPeriod() {
        if (addressWait.isZero()) {
            return "at once";
        }
        if (addressWait.toMinutes() == 0) {
            return "in " + Plural.of(addressWait.toSeconds(), "second");
        }
        return addressWait.toMinutesPart() == 0
                ? "in " + Plural.of(addressWait.toHours(), "hour")
                : "in " + Plural.of(addressWait.toMinutes(), "minute");
    }
}
