package io.unidatum.exchange.apitests.fix;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.unidatum.exchange.apitests.fixtures.FixGateways;
import io.unidatum.exchange.apitests.fixtures.RawFixClient;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.apitests.fixtures.Sandbox;
import io.unidatum.exchange.gateway.EdgeGateway;
import io.unidatum.exchange.gateway.protocol.fix.session.FixPurpose;
import io.unidatum.exchange.testing.Slow;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;

/** Fuzzes a FIX session. Every message must get a response, and the session must survive. */
@Slow
@Isolated("it reads the log of the whole process")
class FixRandomMessagesTest {
    @RegisterExtension
    static final Sandbox SANDBOX = new Sandbox(54);

    private static final int BURST = 25;

    private static EdgeGateway gateway;

    @BeforeAll
    static void start() {
        gateway = FixGateways.start(SANDBOX);
    }

    @ParameterizedTest
    @CsvSource({
        "ORDERS, 8000, 4401, \\|150=0\\|",
        "MARKET_DATA, 1500, 4402, \\|35=[WXy]\\|",
        "DROP_COPY, 500, 4403, \\|35=j\\|"
    })
    void shouldSurviveRandomMessages(final FixPurpose purpose, final int count, final long seed, final String sense) {
        final ListAppender<ILoggingEvent> log = new ListAppender<>();
        final Logger root = (Logger) LoggerFactory.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
        log.start();
        root.addAppender(log);
        final RandomFixMessages messages = new RandomFixMessages(purpose.dictionary(), new Random(seed));
        final StringBuilder answers = new StringBuilder();
        try (RawFixClient client = new RawFixClient(gateway.fixPort(purpose), "RANDOM")) {
            assertThat(client.logOn(54001)).contains("|35=A|");
            for (int sent = 0; sent < count; sent += BURST) {
                final StringBuilder last = new StringBuilder();
                for (int i = 0; i < BURST; i++) {
                    final String[] message = messages.next();
                    last.append(message[0]).append(message[1]).append('\n');
                    client.send(message[0], message[1]);
                }
                final String answer = client.echo();
                answers.append(answer);
                assertThat(answer)
                        .as("after " + sent + ": " + last)
                        .doesNotContain("closed")
                        .doesNotContain("|35=5|")
                        .doesNotContain("internal error");
            }
        } finally {
            root.detachAppender(log);
        }
        assertThat(List.copyOf(log.list))
                .filteredOn(event -> event.getLevel() == Level.ERROR
                        || event.getLevel() == Level.WARN
                                && event.getLoggerName().contains(".fix."))
                .isEmpty();
        assertThat(answers.toString().split(sense).length)
                .as("messages that made sense all the same")
                .isGreaterThan(20);
        final RestClient rest = SANDBOX.rest(gateway).as(54001);
        assertThat(rest.get("/api/v1/account/balance").status()).isEqualTo(200);
        assertThat(rest.delete("/api/v1/orders?all=true").status()).isEqualTo(200);
    }
}
