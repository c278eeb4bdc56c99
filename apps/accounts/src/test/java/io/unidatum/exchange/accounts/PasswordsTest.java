package io.unidatum.exchange.accounts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.unidatum.exchange.testing.Slow;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests password hashing, whose cost limits the guesses of an attacker who has stolen the database. */
class PasswordsTest {
    @Test
    void shouldRefuseCommonPasswordsAndTheirVariations() {
        for (final String common : List.of(
                "password123",
                "Password2027!",
                "P@ssw0rd123",
                "qwertyuiop",
                "1234567890",
                "iloveyou123",
                "1q2w3e4r5t",
                "basketball1",
                "ｐａｓｓｗｏｒｄ１２３",
                " password123 ",
                "password".repeat(25))) {
            assertThatThrownBy(() -> Passwords.check(common, "ada@example.com"))
                    .as(common)
                    .isInstanceOf(RequestRefusal.class)
                    .hasMessageContaining("too common");
        }
    }

    @Test
    void shouldAcceptUnrelatedWordsAndRandomCharacters() {
        for (final String good : List.of(
                "correct horse battery",
                "four words are enough",
                "x7Kq-2mZp9",
                "长长的河流经过安静的山谷",
                "3f2b8c1e-9a47-4d05-b6e3-71c0d5a8f924")) {
            assertThat(Passwords.check(good, "ada@example.com")).isEqualTo(good);
        }
    }

    @Test
    void shouldVerifyACommonPasswordThatWasChosenEarlier() {
        final Passwords passwords = new Passwords(64);
        assertThat(passwords.verify("password123", passwords.hash("password123")))
                .isTrue();
    }

    @Test
    @Slow
    void shouldCostWhatOwaspRecommends() {
        final Passwords passwords = new Passwords();
        final String hash = passwords.hash("correct horse battery");
        assertThat(hash).startsWith("$argon2id$v=19$m=19456,t=2,p=1$");
        assertThat(passwords.verify("correct horse battery", hash)).isTrue();
        assertThat(passwords.verify("correct horse", hash)).isFalse();
        assertThat(passwords.verify("a password that nobody has", null)).isFalse();
    }

    @Test
    void shouldRefuseTheOwnersAddress() {
        assertThatThrownBy(() -> Passwords.check("Dusty@example.com", "dusty@example.com"))
                .hasMessageContaining("too easy to guess");
    }
}
