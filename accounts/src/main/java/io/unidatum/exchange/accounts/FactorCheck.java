package io.unidatum.exchange.accounts;

import com.fasterxml.jackson.databind.JsonNode;

/** Asks whoever has a second factor for it: a code, or a passkey's signature. Thread safe. */
record FactorCheck(SecondFactors factors, Passkeys passkeys, Devices devices) {
    /** Refuses whose second factor is missing or wrong. */
    void require(final Person person, final Question question) {
        require(person, question, "code");
    }

    void require(final Person person, final Question question, final String codeField) {
        final JsonNode passkey = question.body().path("passkey");
        if (!passkey.isObject()) {
            factors.require(person, question.optional(codeField), isTrusted(person, question));
        } else if (passkeys.check(passkey).id() != person.id()) {
            throw new Refusal(401, "UNKNOWN_PASSKEY", "this is a passkey of another account");
        }
    }

    /** Wrong codes at a stranger's log-in must not lock out a session, or a device that has logged in before. */
    private boolean isTrusted(final Person person, final Question request) {
        return request.key() != null && request.key().account() == person.account()
                || devices.knows(person, request.device());
    }
}
