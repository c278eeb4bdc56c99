package io.unidatum.exchange.accounts;

import io.unidatum.exchange.accounts.SupportRequests.Kind;
import io.unidatum.exchange.protocol.SpendingLimit;
import io.unidatum.exchange.runtime.IpNetworks;
import io.unidatum.exchange.runtime.QrCodes;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Handles requests for the user's profile, sessions, API keys and second factor. Thread safe. */
record OwnKeys(
        People people,
        Firms firms,
        MarketKeys keys,
        SecondFactors factors,
        Passkeys passkeys,
        FactorCheck check,
        Support support) {
    /** Maximum length of a key's network list in the cluster. */
    private static final int NETWORKS_LENGTH = 64;

    private static final long LONGEST_DAYS = 3_660;

    void addTo(final PeopleEndpoint endpoint) {
        endpoint.with("GET profile", this::profile)
                .with("PUT session", this::switchAccount)
                .with("POST keys", this::make)
                .with("DELETE keys", this::endKey)
                .with("POST second-factor", this::beginSecondFactor)
                .with("PUT second-factor", this::changeSecondFactor)
                .with("POST recovery-codes", this::renewRecoveryCodes)
                .with("POST email", question -> ask(question, Kind.EMAIL, Person.checkEmail(question.text("email"))))
                .with("POST close", question -> ask(question, Kind.CLOSE, null));
    }

    private Answer profile(final Question question) {
        final Person person = people.of(question.token());
        final List<Map<String, Object>> listed = keys.list(person).stream()
                .map(key -> describe(key, question.key()))
                .toList();
        final Map<String, Object> profile = new LinkedHashMap<>();
        profile.put("email", person.email());
        profile.put("account", Long.toString(person.account()));
        profile.put("second_factor", person.hasSecondFactor());
        profile.put("authenticator_app", factors.hasApp(person));
        profile.put(
                "passkeys",
                passkeys.list(person).stream()
                        .map(key -> Map.of(
                                "id",
                                Long.toString(key.id()),
                                "label",
                                key.label(),
                                "created_at",
                                key.createdAt().toString()))
                        .toList());
        profile.put("keys", listed);
        return Answer.of(profile);
    }

    private static Map<String, Object> describe(final MarketKeys.Listed key, final KeyTerms own) {
        final Map<String, Object> description = new LinkedHashMap<>();
        description.put("api_key", Long.toString(key.terms().id()));
        description.put("account", Long.toString(key.terms().account()));
        description.put("session", key.isSession());
        description.put("current", own != null && own.id() == key.terms().id());
        description.put("label", key.label());
        description.put("trade", key.terms().mayTrade());
        description.put("withdraw", key.terms().mayWithdraw());
        description.put("addresses", key.terms().networks());
        description.put("created_at", key.createdAt().toString());
        final Instant end = key.terms().expiresAt();
        description.put("expires_at", end == null ? null : end.toString());
        return description;
    }

    private Answer switchAccount(final Question question) {
        final Person person = people.of(question.token());
        final long account = firms.own(person, question.number("account"));
        final String token = Tokens.random();
        return Answer.of(Map.of("logged_in", true, "account", Long.toString(account)))
                .with(new People.Begun(keys.move(person, question.token(), account, token), token));
    }

    private Answer make(final Question question) {
        final Person person = people.of(question.token());
        final String label = question.label();
        final long account = firms.own(person, question.number("account"));
        if (account != person.account() && question.flag("withdraw")) {
            throw Refusal.invalid("withdraw", "a sub-account cannot withdraw: transfer to the master account first");
        }
        final MarketKeys.Wish wish = new MarketKeys.Wish(
                account,
                null,
                label,
                question.flag("trade"),
                question.flag("withdraw"),
                networks(question),
                end(question));
        final List<SpendingLimit> limits = SpendingLimits.of(question);
        check.require(person, question);
        final MarketKeys.Made made = keys.make(person, wish, limits);
        return Answer.told(made.message()).with(made.terms());
    }

    private static String networks(final Question question) {
        final String given = question.optional("addresses");
        final String networks =
                given == null ? "" : given.replaceAll("[\\s,;]+", ",").replaceAll("^,|,$", "");
        try {
            IpNetworks.parse(networks);
        } catch (final IllegalArgumentException ex) {
            throw Refusal.invalid("addresses", ex.getMessage());
        }
        if (networks.length() > NETWORKS_LENGTH) {
            throw Refusal.invalid(
                    "addresses", "a key has room for " + NETWORKS_LENGTH + " characters of addresses: use a network");
        }
        return networks;
    }

    private static Instant end(final Question question) {
        final String days = question.number("days");
        if (days == null) {
            return null;
        }
        if (!days.matches("\\d{1,4}") || Long.parseLong(days) < 1 || Long.parseLong(days) > LONGEST_DAYS) {
            throw Refusal.invalid("days", "days must be a whole number from 1 to " + LONGEST_DAYS);
        }
        return Instant.now().plus(Duration.ofDays(Long.parseLong(days)));
    }

    private Answer endKey(final Question question) {
        keys.end(people.of(question.token()), question.id());
        return Answer.of(Map.of());
    }

    private Answer beginSecondFactor(final Question question) {
        final Person person = people.of(question.token());
        final String secret = factors.begin(person);
        final String uri = SecondFactors.uri(person, secret);
        return Answer.of(
                Map.of("secret", secret, "uri", uri, "qr_path", QrCodes.path(uri), "qr_size", QrCodes.size(uri)));
    }

    private Answer renewRecoveryCodes(final Question question) {
        final Person person = people.of(question.token());
        check.require(person, question);
        return Answer.of(Map.of("recovery_codes", factors.renewRecoveryCodes(person)));
    }

    private Answer ask(final Question question, final Kind kind, final String email) {
        final Person person = people.of(question.token());
        check.require(person, question);
        return Answer.told(support.ask(person, kind, email));
    }

    /** Enables, replaces or disables the authenticator app. The current second factor, if any, is required. */
    private Answer changeSecondFactor(final Question question) {
        final Person person = people.of(question.token());
        check.require(person, question, "present_code");
        if (question.optional("code") == null) {
            factors.end(person);
            return Answer.of(Map.of());
        }
        return Answer.of(Map.of("recovery_codes", factors.confirm(person, question.text("code"))));
    }
}
