package io.unidatum.exchange.cli.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.unidatum.exchange.accounts.OneTimeCodes;
import io.unidatum.exchange.accounts.Passwords;
import io.unidatum.exchange.runtime.Ed25519Key;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LoginServiceTest {
    private static final String PASSWORD = "four words are enough";
    private static final Set<Role> ROLES = Set.of(Role.VIEWER, Role.MARKETS);

    @TempDir
    private Path folder;

    private final Ed25519Key key = Ed25519Key.generate();
    private Instant now = Instant.parse("2026-12-20T12:00:00Z");

    @Test
    void shouldLogInWithAPasswordAndAnUnusedCode() throws Exception {
        final String token = invite("ana");
        assertThat(logins(false).accept(token, PASSWORD, code(token)).roles()).isEqualTo(ROLES);
        now = now.plusSeconds(30);

        // Simulate a restart: the new service has only the file.
        final LoginService logins = logins(false);
        final String code = code(token);
        assertThat(logins.logIn("ana", PASSWORD, code).name()).isEqualTo("ana");
        assertThatThrownBy(() -> logins.logIn("ana", PASSWORD, code)).hasMessageContaining("each code works only once");
        assertThat(Files.readString(folder.resolve("people.json"))).doesNotContain(PASSWORD);
        assertThat(Files.getPosixFilePermissions(folder.resolve("people.json"))).hasSize(2);
    }

    @Test
    void shouldNameTheExchangeInTheAuthenticator() {
        assertThat((String) logins(false).previewInvitation(invite("ana")).get("uri"))
                .startsWith("otpauth://totp/Harbour%20A%26B%20operators:ana?")
                .endsWith("&issuer=Harbour%20A%26B%20operators");
    }

    @Test
    void shouldAcceptAnInvitationOnlyOnceUnexpiredAndUnaltered() {
        final String token = invite("ana");
        final LoginService logins = logins(false);
        assertThatThrownBy(() -> logins.accept(token, null, null)).hasMessageContaining("password");
        assertThatThrownBy(() -> logins.accept(token, PASSWORD, "000000")).hasMessageContaining("code is wrong");
        assertThatThrownBy(() -> logins.previewInvitation(token.replaceFirst("^..", "AA")))
                .hasMessageContaining("has expired");
        assertThatThrownBy(() -> logins.previewInvitation("")).hasMessageContaining("has expired");
        logins.accept(token, PASSWORD, code(token));
        assertThatThrownBy(() -> logins.previewInvitation(token)).hasMessageContaining("has been used or has expired");

        final String late = invite("ben");
        now = now.plus(Invitation.LIFETIME).plusSeconds(1);
        assertThatThrownBy(() -> logins.previewInvitation(late)).hasMessageContaining("has expired");
        assertThatThrownBy(() -> logins.previewInvitation(
                        new Invitation("eve", ROLES, now.toEpochMilli()).sign(Ed25519Key.generate())))
                .hasMessageContaining("has expired");
    }

    @Test
    void shouldAcceptTheFirstCodeOfANewInvitationInTheTimeStepOfTheLastLogIn() {
        final LoginService logins = logins(false);
        final String first = invite("ana");
        logins.accept(first, PASSWORD, code(first));
        now = now.plusSeconds(1);

        final String second = invite("ana");
        assertThat(logins.accept(second, PASSWORD, code(second)).name()).isEqualTo("ana");
        assertThatThrownBy(() -> logins.logIn("ana", PASSWORD, code(second)))
                .hasMessageContaining("each code works only once");
        now = now.plusSeconds(30);
        assertThatThrownBy(() -> logins.logIn("ana", PASSWORD, code(first))).hasMessageContaining("code is wrong");
        assertThat(logins.logIn("ana", PASSWORD, code(second)).name()).isEqualTo("ana");
    }

    @Test
    void shouldBlockLogInTemporarilyAfterRepeatedFailures() {
        final String token = invite("ana");
        final LoginService logins = logins(false);
        logins.accept(token, PASSWORD, code(token));
        for (int i = 0; i < 5; i++) {
            assertThatThrownBy(() -> logins.logIn("ana", "wrong", "000000")).hasMessageContaining("code is wrong");
        }
        now = now.plusSeconds(60);
        assertThatThrownBy(() -> logins.logIn("ana", PASSWORD, code(token))).hasMessageContaining("too many attempts");
        now = now.plusSeconds(900);
        assertThat(logins.logIn("ana", PASSWORD, code(token))).isNotNull();
    }

    @Test
    void shouldAskForNoPasswordInDevelopmentOnly() {
        assertThat(logins(true).accept(invite("developer"), null, null).may(Role.MARKETS))
                .isTrue();
        assertThatThrownBy(() -> logins(true).logIn("developer", "", "")).hasMessageContaining("code is wrong");
    }

    private String invite(final String name) {
        return new Invitation(name, ROLES, now.toEpochMilli()).sign(key);
    }

    private String code(final String token) {
        return OneTimeCodes.codeAt(Invitation.secretOf(token, key), now);
    }

    private LoginService logins(final boolean isDevelopment) {
        return new LoginService(
                "Harbour: A&B",
                new PeopleFile(folder.resolve("people.json")),
                new Passwords(64),
                key,
                isDevelopment,
                () -> now);
    }
}
