package io.unidatum.exchange.accounts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.runtime.settings.Secret;
import io.unidatum.exchange.testing.Needs;
import io.unidatum.exchange.testing.Slow;
import io.unidatum.exchange.testing.Tool;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import javax.net.ssl.SSLHandshakeException;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the mail queue against a real Postfix. */
@Slow
@Needs(Tool.POSTFIX)
class PostfixTest {
    private static final Duration LIFE = Duration.ofHours(2);

    private static LocalPostfix postfix;
    private static PeopleDatabase database;

    @BeforeAll
    static void start(@TempDir final Path folder) throws IOException, InterruptedException, SQLException {
        postfix = new LocalPostfix(folder);
        final TestPostgres postgres = TestPostgres.shared();
        final String name = postgres.createEmptyDatabase();
        postgres.execute(
                name,
                "CREATE TABLE admin_audit AS SELECT 'EncodingVersionChanged' AS event,"
                        + " jsonb_build_object('encodingVersion', " + EncodingVersions.LAST + ") AS details");
        database = new PeopleDatabase(postgres.connections(name));
        await().until(database::isReady);
    }

    @AfterAll
    static void stop() {
        CloseHelper.closeAll(database, postfix);
    }

    @BeforeEach
    void emptyQueue() {
        database.change("DELETE FROM message");
    }

    @ParameterizedTest
    @ValueSource(
            ints = {
                LocalPostfix.CHECKS_SENDER,
                LocalPostfix.DENIES_RELAY,
                LocalPostfix.REFUSES_DATA,
                LocalPostfix.LOCAL_ONLY
            })
    void shouldKeepAMessageUntilTheServerIsRepaired(final int service) throws IOException {
        final String to = "kept" + service + "@example.com";
        try (MailQueue queue = queue(service)) {
            send(queue, to, LIFE);
            assertThat(queue.status().describe())
                    .isEqualTo("the mail server refuses messages: see event=mail_not_sent in the log");
            assertThat(waiting()).isOne();
        }
        try (MailQueue queue = queue(LocalPostfix.RELAY)) {
            await().until(() -> waiting() == 0);
            assertThat(queue.status().describe()).isNull();
        }
        assertThat(postfix.accepted()).anySatisfy(message -> assertThat(message)
                .contains(to, "with ESMTPS", "From: Harbour <noreply@relay.test>", "Subject: Harbour: Hello"));
    }

    @Test
    void shouldReportAnUnknownRecipientWithoutAnOutage() {
        try (MailQueue queue = queue(LocalPostfix.RELAY)) {
            send(queue, "known@relay.test", LIFE);
            send(queue, "unknown@relay.test", LIFE);

            assertThat(waiting()).isZero();
            assertThat(queue.status().describe()).startsWith("1 message given up");
        }
    }

    @Test
    void shouldReportAMessageThatExpiresDuringAnOutage() {
        try (MailQueue queue = queue(LocalPostfix.CHECKS_SENDER)) {
            send(queue, "late@example.com", Duration.ofSeconds(1));

            assertThat(waiting()).isZero();
            assertThat(queue.status().describe()).contains("refuses messages", "1 message given up");
        }
    }

    @Test
    void shouldNotGiveAPasswordToAnUnverifiedServer() {
        final Mailer mailer = new Mailer(context("ann:secret@" + postfix.address(LocalPostfix.RELAY)));

        assertThatThrownBy(() -> mailer.send("ann@example.com", "Hello", "x"))
                .hasCauseInstanceOf(SSLHandshakeException.class);
    }

    /** Queues a message, and waits for its first attempt. */
    private static void send(final MailQueue queue, final String to, final Duration life) {
        database.run(connection -> queue.enqueue(connection, to, "Hello", "Text.\n", life));
        await().until(() -> !database.is("SELECT EXISTS (SELECT FROM message WHERE tries = 0)"));
    }

    private static int waiting() {
        return database.find("SELECT count(*) FROM message", row -> row.getInt(1));
    }

    private static MailQueue queue(final int service) {
        return new MailQueue(context(postfix.address(service)), database);
    }

    private static AccountsContext context(final String server) {
        final AccountsContext context = new AccountsContext();
        context.mailServer = new Secret("smtp://" + server);
        context.mailSender = "noreply@relay.test";
        context.brandName = "Harbour";
        context.pollInterval = Duration.ofMillis(20);
        return context;
    }
}
