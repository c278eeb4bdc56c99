package io.unidatum.exchange.accounts;

import io.unidatum.exchange.client.ComponentContext;
import io.unidatum.exchange.runtime.Ed25519Key;
import io.unidatum.exchange.runtime.OperatorChecks;
import io.unidatum.exchange.runtime.settings.Checks;
import io.unidatum.exchange.runtime.settings.Secret;
import io.unidatum.exchange.runtime.settings.Setting;
import io.unidatum.exchange.runtime.settings.TextForm;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.time.Duration;
import javax.sql.DataSource;

/** What an {@link AccountsService} needs to know. Not thread safe; not to be changed after the launch. */
public final class AccountsContext extends ComponentContext {
    /** As a mail server: messages are shown to whoever caused them instead of sent. For development only. */
    public static final String SHOW = "show";

    /** How many of people's first accounts a development exchange has ready, with play money. */
    public static final int PLAY_ACCOUNTS = 20;

    /** For tests 0, for any free port. */
    @Setting(name = "ACCOUNTS_PORT", text = "Port on which the accounts service serves gateways and /health")
    public int port = 9_081;

    /** Where {@link #key} is kept; read by whoever sets it. */
    @Setting(
            name = "ACCOUNTS_KEY_FILE",
            text = "Ed25519 key with which the accounts service opens accounts and creates their keys")
    public Path keyFile = Path.of("DATA_DIR/secrets/accounts.key");

    @Setting(name = "SIGN_UP", text = "Whether people can open accounts themselves. `run` allows it in development")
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

    @Setting(name = "SESSION_HOURS", max = 168, allowed = "hours", text = "How long people stay logged in")
    public Duration sessionLife = Duration.ofHours(24);

    @Setting(
            name = "ADDRESS_WAIT_MINUTES",
            min = 0,
            max = 43_200,
            allowed = "minutes",
            text = "How long a new withdrawal address, a new e-mail address, the removal of a second factor and the "
                    + "closing of an account wait, so that the owner can stop them. `run` sets 1")
    public Duration addressWait = Duration.ofHours(24);

    /** The key of the role accounts. */
    public Ed25519Key key;

    /** The source of connections to PostgreSQL, a new one each time. */
    public DataSource database;

    /** The operator's own checks of new customers. */
    public OperatorChecks checks = OperatorChecks.none();

    /** What it takes to try a password. Always the same over one database; tests take less. */
    public int passwordMemoryKb = Passwords.MEMORY_KB;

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

    /** Whether messages are shown instead of sent, which is for development only. */
    boolean isDevelopment() {
        return SHOW.equals(mailServer());
    }

    /** Where messages are sent: {@code smtp://HOST:PORT}, {@link #SHOW}, or empty for nowhere. */
    String mailServer() {
        return mailServer == null ? "" : mailServer.value();
    }

    /** The address of the trading page without a slash at its end, for links. */
    String publicUrl() {
        return publicUrl.toString().replaceAll("/$", "");
    }

    /** When a new way to somebody's money counts, in words. */
    String whenNewCounts() {
        if (addressWait.isZero()) {
            return "at once";
        }
        return "in "
                + (addressWait.toHours() > 0 && addressWait.toMinutesPart() == 0
                        ? addressWait.toHours() + " hours"
                        : addressWait.toMinutes() > 0
                                ? addressWait.toMinutes() + " minutes"
                                : addressWait.toSeconds() + " seconds");
    }
}
