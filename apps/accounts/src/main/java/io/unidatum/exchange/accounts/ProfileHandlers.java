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
record ProfileHandlers(
        People people,
        Firms firms,
        UserKeys keys,
        SecondFactors factors,
        Passkeys passkeys,
        FactorCheck check,
        SupportWorker support,
        AccountCloser closer) {
    /** Maximum length of a key's network list in the cluster. */
    private static final int MAX_NETWORKS_LENGTH = 64;

    private static final long MAX_DAYS = 3_660;

    void addTo(final PeopleEndpoint endpoint) {
        endpoint.with("GET profile", this::profile)
                .with("PUT session", this::switchAccount)
                .with("POST keys", this::createKey)
                .with("DELETE keys", this::revokeKey)
                .with("POST second-factor", this::beginSecondFactor)
                .with("PUT second-factor", this::changeSecondFactor)
                .with("POST recovery-codes", this::renewRecoveryCodes)
                .with("POST email", this::changeEmail)
                .with("GET close", this::previewClosing)
                .with("POST close", this::close);
    }

    private AccountsResponse profile(final AccountsRequest request) {
        final Person person = people.of(request.token());
        final List<Map<String, Object>> listed = keys.list(person).stream()
                .map(key -> describe(key, request.key()))
                .toList();
        final Map<String, Object> profile = new LinkedHashMap<>();
        profile.put("email", person.email());
        profile.put(
                "pending_emails",
                support.pendingEmails(person).stream().map(PendingEmail::toJson).toList());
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
        return AccountsResponse.of(profile);
    }

    private static Map<String, Object> describe(final UserKeys.Listed key, final KeyTerms own) {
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

    private AccountsResponse switchAccount(final AccountsRequest request) {
        final Person person = people.of(request.token());
        final long account = firms.requireOwned(person, request.number("account"));
        final String token = Tokens.random();
        return AccountsResponse.of(Map.of("logged_in", true, "account", Long.toString(account)))
                .with(new People.NewSession(keys.move(person, request.token(), account, token), token));
    }

    private AccountsResponse createKey(final AccountsRequest request) {
        final Person person = people.of(request.token());
        final String label = request.label();
        final long account = firms.requireOwned(person, request.number("account"));
        if (account != person.account() && request.flag("withdraw")) {
            throw RequestRefusal.invalid(
                    "withdraw", "a sub-account cannot withdraw: transfer to the master account first");
        }
        final UserKeys.KeyRequest keyRequest = new UserKeys.KeyRequest(
                account,
                null,
                label,
                request.flag("trade"),
                request.flag("withdraw"),
                networks(request),
                expiry(request));
        final List<SpendingLimit> limits = SpendingLimits.of(request);
        check.require(person, request);
        final UserKeys.CreatedKey created = keys.createApiKey(person, keyRequest, limits);
        return AccountsResponse.withMail(created.message()).with(created.terms());
    }

    private static String networks(final AccountsRequest request) {
        final String given = request.optional("addresses");
        final String networks =
                given == null ? "" : given.replaceAll("[\\s,;]+", ",").replaceAll("^,|,$", "");
        try {
            IpNetworks.parse(networks);
        } catch (final IllegalArgumentException ex) {
            throw RequestRefusal.invalid("addresses", ex.getMessage());
        }
        if (networks.length() > MAX_NETWORKS_LENGTH) {
            throw RequestRefusal.invalid(
                    "addresses",
                    "a key has room for " + MAX_NETWORKS_LENGTH + " characters of addresses: use a network");
        }
        return networks;
    }

    private static Instant expiry(final AccountsRequest request) {
        final String days = request.number("days");
        if (days == null) {
            return null;
        }
        if (!days.matches("\\d{1,4}") || Long.parseLong(days) < 1 || Long.parseLong(days) > MAX_DAYS) {
            throw RequestRefusal.invalid("days", "days must be a whole number from 1 to " + MAX_DAYS);
        }
        return Instant.now().plus(Duration.ofDays(Long.parseLong(days)));
    }

    private AccountsResponse revokeKey(final AccountsRequest request) {
        keys.revoke(people.of(request.token()), request.id());
        return AccountsResponse.of(Map.of());
    }

    private AccountsResponse beginSecondFactor(final AccountsRequest request) {
        final Person person = people.of(request.token());
        final String secret = factors.begin(person);
        final String uri = factors.uri(person, secret);
        return AccountsResponse.of(
                Map.of("secret", secret, "uri", uri, "qr_path", QrCodes.path(uri), "qr_size", QrCodes.size(uri)));
    }

    private AccountsResponse renewRecoveryCodes(final AccountsRequest request) {
        final Person person = people.of(request.token());
        return factors.repeatable(person, request, () -> {
            check.require(person, request);
            return AccountsResponse.of(Map.of("recovery_codes", factors.renewRecoveryCodes(person, request)));
        });
    }

    private AccountsResponse changeEmail(final AccountsRequest request) {
        final String email = EmailAddresses.check(request.text("email"));
        final Person person = people.of(request.token());
        check.require(person, request);
        return AccountsResponse.withMail(support.submit(person, Kind.EMAIL, email, FundAmounts.NONE));
    }

    private AccountsResponse previewClosing(final AccountsRequest request) {
        final FirmFunds funds = closer.funds(people.of(request.token()));
        return AccountsResponse.of(
                Map.of("funds", funds.money().toJson(), "dust", funds.dust().toJson()));
    }

    private AccountsResponse close(final AccountsRequest request) {
        final Person person = people.of(request.token());
        final FundAmounts dust = FundAmounts.of(request, "dust");
        if (!dust.isEmpty() && !closer.funds(person).dust().cover(dust)) {
            throw RequestRefusal.invalid("dust", "these amounts are not your dust, or it has changed: read it again");
        }
        check.require(person, request);
        return AccountsResponse.withMail(support.submit(person, Kind.CLOSE, null, dust));
    }

    /** Enables, replaces or disables the authenticator app. The current second factor, if any, is required. */
    private AccountsResponse changeSecondFactor(final AccountsRequest request) {
        final Person person = people.of(request.token());
        final Runnable presentFactor = () -> check.require(person, request, "present_code");
        if (request.optional("code") == null) {
            presentFactor.run();
            factors.disableApp(person);
            return AccountsResponse.of(Map.of());
        }
        return factors.repeatable(
                person,
                request,
                () -> AccountsResponse.of(Map.of("recovery_codes", factors.confirm(person, request, presentFactor))));
    }
}
