package io.unidatum.exchange.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WebhookUrlTest {
    @Test
    void shouldAcceptCommonSpellings() {
        assertThat(WebhookUrl.parse("HTTPS://Hooks.Example.com", false))
                .isEqualTo(new WebhookUrl(true, "hooks.example.com", 443, "/"));
        assertThat(WebhookUrl.parse("https://a.xn--p1ai:8443/a%20b?t=%0D%0A", false))
                .isEqualTo(new WebhookUrl(true, "a.xn--p1ai", 8443, "/a%20b?t=%0D%0A"));
        assertThat(WebhookUrl.parse("http://localhost:3000/in", true))
                .isEqualTo(new WebhookUrl(false, "localhost", 3000, "/in"));
    }

    @ParameterizedTest
    @CsvSource({
        "http://example.com, https://",
        "example.com/in, https://",
        "http://localhost:3000, https://",
        "https://localhost, host name",
        "https://postgres:5432, host name",
        "https://192.0.2.1, host name",
        "https://3221225985, host name",
        "https://0xc0.0.2.0x1, host name",
        "https://[2001:db8::1], host name",
        "https:///in, host name",
        "https://user:word@example.com, password",
        "https://example.com/#a, fragment",
        "https://example.com:25, port",
        "https://example.com:65536, port",
        "https://bücher.example, Punycode",
        "https://example.com/a b, space",
        "https://example.com/%zz, cannot be read"
    })
    void shouldExplainAnInvalidUrl(final String url, final String cause) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> WebhookUrl.parse(url, false))
                .withMessageContaining(cause);
    }

    @Test
    void shouldAllowPlainHttpInDevelopmentToLocalhostOnly() {
        assertThatIllegalArgumentException().isThrownBy(() -> WebhookUrl.parse("http://localhost.example.com", true));
    }

    @Test
    void shouldRefuseOrCleanAnyDamagedUrl() {
        final Random random = new Random(40);
        final String alphabet = "ab09.-:/\\@?#%[] \r\n\0é";
        int accepted = 0;
        for (int i = 0; i < 5_000; i++) {
            final StringBuilder text = new StringBuilder("https://hooks.example.com:8443/in?a=b");
            for (int changes = 1 + random.nextInt(3); changes > 0; changes--) {
                text.setCharAt(random.nextInt(text.length()), alphabet.charAt(random.nextInt(alphabet.length())));
            }
            try {
                final WebhookUrl url = WebhookUrl.parse(text.toString(), false);
                assertThat(url.isTls() + " " + url.host() + " " + url.target()).matches("true [a-z0-9.-]+ /[!-~]*");
                accepted++;
            } catch (final IllegalArgumentException ex) {
                assertThat(ex).hasMessageStartingWith("the URL");
            }
        }
        assertThat(accepted).isPositive();
    }
}
