package io.unidatum.exchange.drills.probe;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.driver.RestResponse;
import io.unidatum.exchange.runtime.verdict.Verdict;
import io.vertx.core.http.HttpMethod;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Signs up by e-mail, and then logs in repeatedly. */
final class LoginActivity implements Activity {
    private static final Pattern LINK = Pattern.compile("#choose-password=([\\w-]+)");
    /** Hashing a password is slow, and attempts that overlap count towards the limit on failed ones. */
    private static final Duration PATIENCE = Duration.ofSeconds(4);

    private static final Duration SIGN_UP_PATIENCE = Duration.ofSeconds(15);

    private final String email = UUID.randomUUID() + "@example.com";
    private final String password = UUID.randomUUID().toString();
    private final List<String> violations = new CopyOnWriteArrayList<>();
    private final RestApi api;
    private final String account;

    LoginActivity(final RestApi api, final Mailbox mailbox) throws IOException, InterruptedException {
        this.api = api;
        api.call(request(HttpMethod.POST, "/people", RestApi.object().put("email", email)), SIGN_UP_PATIENCE);
        final Matcher link = LINK.matcher(mailbox.awaitMessage(email));
        if (!link.find()) {
            throw new IOException("the sign-up e-mail has no link");
        }
        final ObjectNode choice = RestApi.object().put("token", link.group(1)).put("password", password);
        account = api.call(request(HttpMethod.PUT, "/people/password", choice), SIGN_UP_PATIENCE)
                .required("account")
                .asText();
    }

    @Override
    public void perform(final String id) throws IOException, InterruptedException {
        final ObjectNode credentials = RestApi.object().put("email", email).put("password", password);
        final RestResponse response = api.send(request(HttpMethod.POST, "/people/session", credentials), PATIENCE)
                .response();
        if (!response.text("account").equals(account)) {
            violations.add(id + ": " + response);
            throw new IOException(response.toString());
        }
    }

    @Override
    public void audit(final Verdict verdict) {
        verdict.check("login: the password was never refused, and always led to the same account", violations);
    }

    private static RestApi.Request request(final HttpMethod method, final String path, final ObjectNode body) {
        return new RestApi.Request(method, path, body.toString(), null, null);
    }
}
