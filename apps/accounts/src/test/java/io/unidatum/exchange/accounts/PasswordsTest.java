package io.unidatum.exchange.accounts;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Tests password hashing, whose cost limits the guesses of an attacker who has stolen the database. */
class PasswordsTest {
    @Test
    void shouldCostWhatOwaspRecommends() {
        final Passwords passwords = new Passwords();
        final String hash = passwords.hash("correct horse battery");
        assertThat(hash).startsWith("$argon2id$v=19$m=19456,t=2,p=1$");
        assertThat(passwords.verify("correct horse battery", hash)).isTrue();
        assertThat(passwords.verify("correct horse", hash)).isFalse();
        assertThat(passwords.verify("a password that nobody has", null)).isFalse();
    }
}
