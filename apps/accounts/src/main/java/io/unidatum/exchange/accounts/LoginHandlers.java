package io.unidatum.exchange.accounts;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Handles sign-up, password reset, login and logout. Operations are identified by HTTP method and path relative to
 * {@code /api/v1/people}.
 */
record LoginHandlers(
        AccountsContext context,
        VerificationLinks links,
        People people,
        UserKeys keys,
        Passkeys passkeys,
        FactorCheck check,
        Devices devices) {
    PeopleEndpoint endpoint() {
        return new PeopleEndpoint()
                .with("GET ", request -> AccountsResponse.of(Map.of("log_in", true, "sign_up", context.signUpOpen)))
                .with("POST ", this::invite)
                .with("PUT password", this::choosePassword)
                .with("POST session", this::logIn)
                .with("DELETE session", this::logOut);
    }

    private AccountsResponse invite(final AccountsRequest request) {
        final String email = EmailAddresses.check(request.text("email"));
        return AccountsResponse.withMail(links.invite(email, request.address(), request.flag("reset")));
    }

    private AccountsResponse choosePassword(final AccountsRequest request) {
        // The token is checked first, so that a request without a password shows whether the link still works.
        final VerificationLinks.Link link = links.find(request.text("token"));
        final String password = request.text("password");
        Passwords.check(password, link.email());
        final Person person = people.choosePassword(link, password, request.address());
        links.consume(person, link.email(), request.address());
        return person.hasSecondFactor() ? AccountsResponse.of(Map.of("logged_in", false)) : begin(person, request);
    }

    private AccountsResponse logIn(final AccountsRequest request) {
        if (request.optional("email") == null && request.body().path("passkey").isObject()) {
            return begin(passkeys.check(request.body().path("passkey")), request);
        }
        return begin(
                people.logIn(
                        request.text("email"),
                        request.text("password"),
                        person -> check.require(person, request),
                        request),
                request);
    }

    private AccountsResponse begin(final Person person, final AccountsRequest request) {
        final String agent = request.agent();
        final People.NewSession session = people.begin(
                person,
                agent.length() > AccountsRequest.MAX_LABEL_LENGTH
                        ? agent.substring(0, AccountsRequest.MAX_LABEL_LENGTH)
                        : agent);
        final Map<String, Object> body = new LinkedHashMap<>();
        body.put("logged_in", true);
        body.put("account", Long.toString(person.account()));
        return AccountsResponse.of(body).with(session).withDevice(devices.remember(person, request.device()));
    }

    /** Logs out. The gateway supplies the session's key, so this works without the database. */
    private AccountsResponse logOut(final AccountsRequest request) {
        if (request.key() != null) {
            keys.revoke(request.key());
        }
        return AccountsResponse.of(Map.of());
    }
}
