package io.unidatum.exchange.accounts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.mail.internet.AddressException;
import jakarta.mail.internet.InternetAddress;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class EmailAddressesTest {
    @ParameterizedTest
    @CsvSource(delimiter = ' ', quoteCharacter = '"', textBlock = """
            Ann.O'Lee+x@Mail.example.com Ann.O'Lee+x@Mail.example.com
            !#$%&*/=?^_`{|}~-@a-1.example !#$%&*/=?^_`{|}~-@a-1.example
            ann@BÜCHER.example ann@xn--bcher-kva.example
            ann@bu\u0308cher.example ann@xn--bcher-kva.example
            ann@пример.рф ann@xn--e1afmkfd.xn--p1ai
            ann@xn--gro-7ka.example ann@xn--gro-7ka.example
            """)
    void shouldAcceptOnlyWhatTheMailLibraryWritesTo(final String given, final String expected) throws AddressException {
        assertThat(EmailAddresses.check(" " + given + " ")).isEqualTo(expected);
        assertThat(new InternetAddress(expected, true).getAddress()).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ann..lee@example.com",
                "ann.@example.com",
                ".ann@example.com",
                "ann@example..com",
                "ann@.example.com",
                "ann@example.com.",
                "ann@ex_ample.com",
                "ann@example-.com",
                "ann@example",
                "ann@192.0.2.10",
                "ann@a@example.com",
                // SMTP would truncate the first character, U+0142, to the byte 0x42, which is the letter B.
                "\u0142ukasz@example.com"
            })
    void shouldRefuseMalformedAddresses(final String given) {
        assertRefused(given, "INVALID_EMAIL");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ann@groß.example", "ann@βόλος.example", "ann@a\u200cb.example", "ann@a\u200db.example"})
    void shouldRefuseADomainThatWouldBecomeAnother(final String given) {
        assertRefused(given, "INVALID_DOMAIN");
    }

    @Test
    void shouldKeepTheKeysOfEarlierReleases() {
        assertThat(EmailAddresses.keyOf("ANN@BÜCHER.example")).isEqualTo("ann@xn--bcher-kva.example");
        assertThat(EmailAddresses.keyOf("ann@groß.example")).isEqualTo("ann@gross.example");
        assertThat(EmailAddresses.keyOf("ann@xn--gro-7ka.example")).isEqualTo("ann@xn--gro-7ka.example");
    }

    private static void assertRefused(final String given, final String code) {
        assertThatThrownBy(() -> EmailAddresses.check(given))
                .isInstanceOfSatisfying(
                        RequestRefusal.class, ex -> assertThat(ex.code()).isEqualTo(code));
    }
}
