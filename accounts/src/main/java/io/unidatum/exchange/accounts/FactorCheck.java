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
            factors.require(person, question.optional(codeField), devices.knows(person, question.device()));
        } else if (passkeys.check(passkey).id() != person.id()) {
            throw new Refusal(401, "UNKNOWN_PASSKEY", "this is a passkey of another account");
        }
    }
}
