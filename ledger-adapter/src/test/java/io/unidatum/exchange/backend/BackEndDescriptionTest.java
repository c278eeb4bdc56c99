package io.unidatum.exchange.backend;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the routes and parsers, without an exchange. {@code BackEndClient} checks the bodies' descriptions. */
class BackEndDescriptionTest {
    @Test
    void shouldDescribeExactlyTheRoutes() {
        assertThat(BackEndClient.DESCRIPTION.operations())
                .containsExactlyInAnyOrderElementsOf(
                        Stream.of(Operation.values()).map(Operation::route).toList());
    }

    /** Another function would give a repeated request a second account during an upgrade. */
    @Test
    void shouldKeepTheDerivedNumbers() {
        final Account account = new Account("alice", "500000001", "active", null, "2027-01-01T00:00:00Z");

        assertThat(Numbers.account("alice", 0)).isEqualTo(884_279_206L);
        assertThat(Numbers.key(account, "app", 0)).isEqualTo(8_384_079_069_258_667_315L);
    }

    @Test
    void shouldAcceptOrExplainEveryMutationOfAField() {
        final List<String> samples =
                List.of("{\"permissions\":[\"read\",\"trade\"]}", "{\"reason\":\"fraud\"}", "after=a.b", "4711");
        final List<Consumer<String>> parsers =
                List.of(Fields::permissions, Fields::reason, Fields::after, Fields::blockId, Fields::none);
        final String alphabet = "{}[]\",:\\=&/%0-9a\0é";
        final Random random = new Random(130);
        for (int i = 0; i < 2_000; i++) {
            final StringBuilder text = new StringBuilder(samples.get(i % samples.size()));
            final int at = random.nextInt(text.length());
            text.replace(at, at + random.nextInt(8), "" + alphabet.charAt(random.nextInt(alphabet.length())));
            for (final Consumer<String> parser : parsers) {
                try {
                    parser.accept(text.toString());
                } catch (final IllegalArgumentException ex) {
                    assertThat(ex.getMessage()).as(text.toString()).containsAnyOf("must", "no field", "only");
                }
            }
        }
    }
}
