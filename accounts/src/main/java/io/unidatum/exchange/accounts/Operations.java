package io.unidatum.exchange.accounts;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Handles sign-up, password reset, login and logout. Operations are identified by HTTP method and path relative to
 * {@code /api/v1/people}.
 */
record Operations(
        AccountsContext context,
        Invitations invitations,
        People people,
        MarketKeys keys,
        Passkeys passkeys,
        FactorCheck check,
        Devices devices) {
    PeopleEndpoint endpoint() {
        return new PeopleEndpoint()
                .with("GET ", question -> Answer.of(Map.of("log_in", true, "sign_up", context.signUpOpen)))
                .with("POST ", this::invite)
                .with("PUT password", this::choosePassword)
                .with("POST session", this::logIn)
                .with("DELETE session", this::logOut);
    }

    private Answer invite(final Question question) {
        final String email = Person.checkEmail(question.text("email"));
        return Answer.told(invitations.invite(email, question.address(), question.flag("reset")));
    }

    private Answer choosePassword(final Question question) {
        final String password = question.text("password");
        final String token = question.text("token");
        final Invitations.Link link = invitations.find(token);
        Passwords.check(password, link.email());
        final Person person = people.choosePassword(link, password, question.address());
        invitations.useUp(person, link.email(), question.address());
        return person.hasSecondFactor() ? Answer.of(Map.of("logged_in", false)) : begin(person, question);
    }

    private Answer logIn(final Question question) {
        if (question.optional("email") == null
                && question.body().path("passkey").isObject()) {
            return begin(passkeys.check(question.body().path("passkey")), question);
        }
        return begin(
                people.logIn(
                        question.text("email"),
                        question.text("password"),
                        person -> check.require(person, question),
                        question),
                question);
    }

    private Answer begin(final Person person, final Question question) {
        final String agent = question.agent();
        final People.Begun session = people.begin(
                person, agent.length() > Question.LABEL_LENGTH ? agent.substring(0, Question.LABEL_LENGTH) : agent);
        final Map<String, Object> body = new LinkedHashMap<>();
        body.put("logged_in", true);
        body.put("account", Long.toString(person.account()));
        return Answer.of(body).with(session).withDevice(devices.remember(person, question.device()));
    }

    /** Logs out. The gateway supplies the session's key, so this works without the database. */
    private Answer logOut(final Question question) {
        if (question.key() != null) {
            keys.end(question.key());
        }
        return Answer.of(Map.of());
    }
}
