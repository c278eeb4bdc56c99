package io.unidatum.exchange.cli.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.cli.operator.admin.action.OperatorRole;
import io.unidatum.exchange.driver.RestResponse;
import org.junit.jupiter.api.Test;

/** Cases of {@link PageApiTest} for operators' roles, invitations and audit log. */
abstract class ApiAccessCases extends ApiCases {
    @Test
    void shouldHaltAMarketOnlyWithTheRoleAndRecordTheReason() throws Exception {
        final String halt = """
                {"action": "halt", "values": {"SYMBOL": "ETH/USD"}, "reason": "news"}""";
        final Operator max = Operator.enrol("max", OperatorRole.MARKETS);

        assertThat(Operator.enrol("lou").post("actions/perform", halt).errorCode())
                .isEqualTo("ROLE_NEEDED");
        assertThat(max.post("actions/perform", halt).text("result")).startsWith("ETH/USD is halted");

        assertThat(max.get("markets").get("markets"))
                .filteredOn(market -> market.path("status").asText().equals("halted"))
                .extracting(market -> market.path("symbol").asText())
                .containsExactly("ETH/USD");
        assertThat(max.get("audit").toString()).contains("exchange admin halt '--reason=max: news' -- ETH/USD");
    }

    @Test
    void shouldKeepAnOperatorsRolesInANewInvitation() throws Exception {
        Operator.enrol("bea", OperatorRole.SUPPORT);

        assertThat(Operator.accept(inviteOnHost("bea")).roles()).isEqualTo("[viewer,support]");
        assertThatThrownBy(() -> inviteOnHost("bae")).hasMessageContaining("must name the roles");
    }

    @Test
    void shouldEndTheRolesThatAnInvitationOnTheHostLeavesOut() throws Exception {
        final Operator cal = Operator.enrol("cal", OperatorRole.SUPPORT, OperatorRole.TREASURY);
        final String request = cal.perform("adjust", "'ACCOUNT': '1002', 'ASSET': 'USD', 'AMOUNT': '500'")
                .text("waiting");
        final String earlier = inviteOnHost("cal", "--roles", "treasury,support,owner");

        final String later = inviteOnHost("cal", "--roles", "support,markets");

        assertThat(cal.roles()).isEqualTo("[viewer,support]");
        assertThat(open(earlier).errorCode()).isEqualTo("INVITATION_OVER");
        assertThat(Operator.enrol("cat", OperatorRole.TREASURY).approve(request).errorCode())
                .isEqualTo("NOT_FOUND");
        assertThat(cal.get("audit").toString())
                .contains("invited cal as support, markets", "ended approval " + request + " of cal");
        assertThat(Operator.accept(later).roles()).isEqualTo("[viewer,support,markets]");
    }

    @Test
    void shouldTakeARoleAwayAtOnceAndGiveOneOnlyWithApproval() throws Exception {
        final Operator dan = Operator.enrol("dan", OperatorRole.SUPPORT, OperatorRole.TREASURY);
        final Operator one = Operator.enrol("don", OperatorRole.OWNER);
        final Operator two = Operator.enrol("dot", OperatorRole.OWNER);
        final String stale = one.perform("set-roles", "'NAME': 'dan', 'ROLES': 'support,treasury,markets'")
                .text("waiting");

        final String request = one.perform("set-roles", "'NAME': 'dan', 'ROLES': 'treasury,markets'")
                .text("waiting");

        assertThat(dan.perform("kill-switch", "'ACCOUNT': '1002'").errorCode()).isEqualTo("ROLE_NEEDED");
        assertThat(dan.roles()).isEqualTo("[viewer,treasury]");
        assertThat(two.approve(stale).errorCode()).isEqualTo("NOT_FOUND");
        two.approve(request);
        assertThat(dan.roles()).isEqualTo("[viewer,markets,treasury]");
        one.perform("set-roles", "'NAME': 'dan', 'ROLES': 'viewer'");
        assertThat(dan.roles()).isEqualTo("[viewer]");
        assertThat(one.perform("set-roles", "'NAME': 'don', 'ROLES': 'viewer'").error())
                .contains("only another owner");
    }

    @Test
    void shouldEndARemovedOperatorsRequestsAndInvitations() throws Exception {
        final Operator eda = Operator.enrol("eda", OperatorRole.values());
        final Operator eve = Operator.enrol("eve", OperatorRole.values());
        final String request = eda.perform("adjust", "'ACCOUNT': '1002', 'ASSET': 'USD', 'AMOUNT': '500'")
                .text("waiting");
        final String link = eda.approve(eve.perform("invite", "'NAME': 'emil', 'ROLES': 'owner'")
                        .text("waiting"))
                .text("result");
        final String token = link.substring(link.indexOf('=') + 1);
        assertThat(open(token).status()).isEqualTo(200);
        exchange.execute("""
                INSERT INTO people.support_request (account, kind, email, asked_by, approved_by)
                VALUES (1002, 'email', 'thief@example.org', 'eda', 'eve'), (1003, 'close', NULL, 'eve', NULL)""");

        assertThat(eve.perform("remove-operator", "'NAME': 'eda'").text("result"))
                .isEqualTo("eda is removed");

        assertThat(eda.send("GET", "session", null).errorCode()).isEqualTo("LOG_IN");
        assertThat(eve.approve(request).errorCode()).isEqualTo("NOT_FOUND");
        assertThat(open(token).errorCode()).isEqualTo("INVITATION_OVER");
        await().until(() ->
                exchange.number("SELECT min(account) FROM people.support_request WHERE ended_at IS NULL") == 1003);
    }

    @Test
    void shouldRecordRefusalsAndEndedSessions() throws Exception {
        final Operator gia = Operator.enrol("gia", OperatorRole.TREASURY);
        final Operator gus = Operator.enrol("gus", OperatorRole.OWNER);
        final String request = gia.perform("adjust", "'ACCOUNT': '1002', 'ASSET': 'USD', 'AMOUNT': '500'")
                .text("waiting");
        gus.approve(request);
        gia.perform("halt", "'SYMBOL': 'BTC/USD'");
        gia.post("session", "{\"name\": \"gia\", \"password\": \"correct horse battery\", \"code\": \"1\"}");
        gia.post("actions/refuse", "{\"id\": " + request + "}");
        gus.post("session/end", "{\"id\": " + gia.get("people").get("current") + "}");

        assertThat(gus.get("audit").toString())
                .containsSubsequence(
                        "ended gia's session",
                        "rejected approval " + request + " of gia",
                        "right password, but a wrong or used code",
                        "tried halt",
                        "tried to give approval " + request + " of gia",
                        "this needs the role treasury",
                        "Adjust account 1002 by");
    }

    private static RestResponse open(final String token) {
        return rest.call(Operator.request("POST", "invitation", "{\"token\": \"" + token + "\"}"));
    }
}
