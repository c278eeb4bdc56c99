package io.unidatum.exchange.accounts;

import com.fasterxml.jackson.databind.JsonNode;

/** Verifies the second factor of users who have one: a one-time code or a passkey signature. Thread safe. */
record FactorCheck(SecondFactors factors, Passkeys passkeys, Devices devices) {
    /** Throws if the user has a second factor and the request does not satisfy it. */
    void require(final Person person, final AccountsRequest request) {
        require(person, request, "code");
    }

    void require(final Person person, final AccountsRequest request, final String codeField) {
        final JsonNode passkey = request.body().path("passkey");
        if (!passkey.isObject()) {
            factors.require(person, request.optional(codeField), isTrusted(person, request));
        } else {
            passkeys.requireAsSecondFactor(person, passkey);
        }
    }

    /**
     * Returns whether the request comes from the user's session or a known device. These have a separate attempt limit,
     * so that an attacker's wrong codes cannot lock the user out.
     */
    private boolean isTrusted(final Person person, final AccountsRequest request) {
        return request.key() != null && request.key().account() == person.account()
                || devices.knows(person, request.device());
    }
}
