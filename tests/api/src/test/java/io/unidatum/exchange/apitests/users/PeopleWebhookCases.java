package io.unidatum.exchange.apitests.users;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.accounts.AccountsContext;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.gateway.EdgeGateway;
import java.io.IOException;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;

/** Tests the notification that a user's webhook has been disabled. The test acts as the webhook sender. */
abstract class PeopleWebhookCases extends PeopleExchange {
    private static final String PATH = "/api/v1/account/webhooks";
    private static final String SECRET = "0123456789abcdef".repeat(2);

    @Test
    void shouldMailTheFirmsOwnerEachTimeAWebhookIsDisabled() throws IOException, SQLException {
        final String desk = signUp("hooked@example.com").subAccount("Desk");
        try (MailServer server = new MailServer();
                EdgeGateway hooks = gateway(ctx -> ctx.webhookSecret = SECRET)) {
            restartWithMail(server, database);
            final long key = exchange.createApiKey(Long.parseLong(desk), true, true);
            final RestClient rest = new RestClient(hooks.restPort());
            await().until(() -> rest.signed(key, "GET", PATH, null, null).status() == 200);
            final String id = rest.signed(key, "POST", PATH, "{\"url\":\"https://hooks.example.test/token\"}", null)
                    .text("webhook_id");

            for (int lease = 0; lease < 2; lease++) {
                assertThat(rest.signed(key, "POST", PATH + "/" + id + "/resume", null, "resume-" + lease)
                                .text("status"))
                        .isEqualTo("active");
                rest.with("Authorization", "Bearer " + SECRET)
                        .post(
                                "/webhook-sender/report",
                                "{\"webhook_id\":%s,\"lease\":%d,\"error\":\"HTTP 410\",\"status\":410}"
                                        .formatted(id, lease));

                assertThat(server.receive())
                        .contains(
                                "To: hooked@example.com",
                                "Webhook " + id + " of account " + desk + " has been disabled")
                        .doesNotContain("token");
            }
        } finally {
            restart(AccountsContext.SHOW, database);
        }
    }
}
