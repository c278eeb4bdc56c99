package io.unidatum.exchange.cli.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.unidatum.exchange.accounts.OneTimeCodes;
import io.unidatum.exchange.accounts.Passwords;
import io.unidatum.exchange.accounts.RequestRefusal;
import io.unidatum.exchange.cli.operator.admin.action.OperatorRole;
import io.unidatum.exchange.runtime.Ed25519Key;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LoginServiceTest {
    private static final String PASSWORD = "four words are enough";
    private static final Set<OperatorRole> ROLES = Set.of(OperatorRole.VIEWER, OperatorRole.MARKETS);

    @TempDir
    private Path folder;

    private final Ed25519Key key = Ed25519Key.generate();
    private Instant now = Instant.parse("2026-12-20T12:00:00Z");

    private AuditLog audit;

    @BeforeEach
    void openLog() {
        audit = new AuditLog(folder.resolve("audit.jsonl"), () -> now);
    }

    @AfterEach
    void closeLog() {
        audit.close();
    }

    @Test
    void shouldLogInWithAPasswordAndAnUnusedCode() throws Exception {
        final String token = invite("ana");
        assertThat(logins(false).accept(token, PASSWORD, code(token)).roles()).isEqualTo(ROLES);
        now = now.plusSeconds(30);

        // Simulate a restart: the new service has only the file.
        final Page logins = logins(false);
        final String code = code(token);
        assertThat(logins.logIn("ana", PASSWORD, code).name()).isEqualTo("ana");
        assertThatThrownBy(() -> logins.logIn("ana", PASSWORD, code)).hasMessageContaining("each code works only once");
        assertThatThrownBy(() -> logins(false).logIn("ana", PASSWORD, code))
                .as("after a restart")
                .hasMessageContaining("each code works only once");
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
        final Page logins = logins(false);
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
        final Page logins = logins(false);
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
        final Page logins = logins(false);
        logins.accept(token, PASSWORD, code(token));
        for (int i = 0; i < 5; i++) {
            assertThatThrownBy(() -> logins.logIn("ana", "wrong", "000000")).hasMessageContaining("code is wrong");
        }
        now = now.plusSeconds(60);
        assertThatThrownBy(() -> logins.logIn("ana", PASSWORD, code(token))).hasMessageContaining("too many attempts");
        assertThatThrownBy(() -> logins(false).logIn("ana", PASSWORD, code(token)))
                .as("after a restart")
                .hasMessageContaining("too many attempts");
        now = now.plusSeconds(900);
        assertThat(logins.logIn("ana", PASSWORD, code(token))).isNotNull();
    }

    @Test
    void shouldAskForNoPasswordInDevelopmentOnly() {
        assertThat(logins(true).accept(invite("developer"), null, null).may(OperatorRole.MARKETS))
                .isTrue();
        assertThatThrownBy(() -> logins(true).logIn("developer", "", "")).hasMessageContaining("code is wrong");
    }

    @Test
    void shouldGiveAllRolesOnlyToTheFirstOperator() {
        final String first = new Invitation("ana", null, now.toEpochMilli()).sign(key);
        final String second = new Invitation("ben", null, now.toEpochMilli()).sign(key);

        assertThat(logins(false).accept(first, PASSWORD, code(first)).roles()).containsExactly(OperatorRole.values());
        assertThatThrownBy(() -> logins(false).accept(second, PASSWORD, code(second)))
                .hasMessageContaining("must name the roles");
    }

    @Test
    void shouldTellASoleOwnerHowToInvite() {
        final String token = new Invitation("ana", null, now.toEpochMilli()).sign(key);
        final Page desk = logins(false);
        desk.accept(token, PASSWORD, code(token));

        assertThatThrownBy(() -> desk.actions.plan("invite", Map.of("NAME", "ben", "ROLES", "owner,markets"), "ana"))
                .hasMessageContaining("no other owner")
                .hasMessageEndingWith("exchange desk --invite ben --roles markets,owner");
    }

    @Test
    void shouldOpenTheUsersOfAnEarlierRelease() throws Exception {
        final byte[] secret = new byte[OneTimeCodes.SECRET_BYTES];
        Files.writeString(folder.resolve("people.json"), """
                [{"name": "ana", "roles": ["markets", "viewer"], "password": "%s", "secret": "%s", "invited": 5},
                 {"name": "ben", "roles": [], "password": null, "secret": null, "invited": 6}]""".formatted(
                        new Passwords(64).hash(PASSWORD), HexFormat.of().formatHex(secret)));

        assertThat(logins(false)
                        .logIn("ana", PASSWORD, OneTimeCodes.codeAt(secret, now))
                        .roles())
                .isEqualTo(ROLES);
    }

    @Test
    void shouldOnlyCountStrangersFailuresBeyondAFewAndStillRecordAWrongCode() {
        final String token = invite("ana");
        final Page logins = logins(false);
        logins.accept(token, PASSWORD, code(token));
        for (int i = 0; i < FailedLogIns.MAX_ENTRIES + 100; i++) {
            assertThatThrownBy(() -> logins.logIn("my password", "", "")).isInstanceOf(RequestRefusal.class);
        }
        assertThatThrownBy(() -> logins.logIn("ana", PASSWORD, "1")).hasMessageContaining("code is wrong");
        now = now.plus(FailedLogIns.PERIOD);
        logins.failures.endPeriodIfDue();

        assertThat(audit.newest())
                .extracting(entry -> entry.person() + ": " + entry.result())
                .hasSize(FailedLogIns.MAX_ENTRIES + 2)
                .startsWith(
                        "the page: 100 as unknown name",
                        "ana: right password, but a wrong or used code",
                        "unknown name: the name is locked")
                .endsWith("unknown name: wrong name or password");
        assertThat(audit.newest().toString()).doesNotContain("my password");
    }

    @Test
    void shouldRecordSessionsThatExpireOrEndWithTheProcess() {
        final LoginSessions sessions = logins(false).sessions;
        final String idle = sessions.begin("ana", "home");
        now = now.plus(LoginSessions.IDLE_TIMEOUT).plusSeconds(1);
        assertThat(sessions.use(idle)).isNull();
        sessions.begin("ben", "work");
        sessions.close();

        assertThat(audit.newest())
                .extracting(AuditLog.Entry::did)
                .containsExactly(
                        "ended ben's session from work: the process stops",
                        "ended ana's session from home: it has expired");
    }

    private String invite(final String name) {
        return new Invitation(name, ROLES, now.toEpochMilli()).sign(key);
    }

    private String code(final String token) {
        return OneTimeCodes.codeAt(Invitation.secretOf(token, key), now);
    }

    private Page logins(final boolean isDevelopment) {
        return new Page(isDevelopment);
    }

    /** The services of a process that has just started, and so has only the files. */
    private final class Page {
        private final LoginSessions sessions = new LoginSessions(audit, () -> now);
        private final FailedLogIns failures = new FailedLogIns(audit, () -> now);
        private final LoginService service;
        private final OperatorActions actions;

        Page(final boolean isDevelopment) {
            final PeopleFile people = new PeopleFile(folder.resolve("people.json"));
            final OperatorAccess access = new OperatorAccess(
                    people,
                    sessions,
                    new PendingApprovals(folder.resolve("waiting.json"), audit, () -> now),
                    new OrphanedSupportRequests(folder.resolve("former-support.json"), null, audit),
                    new InvitationNotices(folder),
                    audit,
                    () -> now);
            actions = new OperatorActions(people, access, audit, key, () -> now);
            service = new LoginService(
                    new LoginService.Settings("Harbour: A&B", new Passwords(64), key, isDevelopment),
                    people,
                    access,
                    new LoginGuard(folder.resolve("log-ins.json"), () -> now),
                    failures,
                    audit,
                    () -> now);
        }

        PageUser logIn(final String name, final String password, final String code) {
            return service.logIn(name, password, code, "127.0.0.1");
        }

        PageUser accept(final String token, final String password, final String code) {
            return service.accept(token, password, code, "127.0.0.1");
        }

        Map<String, Object> previewInvitation(final String token) {
            return service.previewInvitation(token, "127.0.0.1");
        }
    }
}
