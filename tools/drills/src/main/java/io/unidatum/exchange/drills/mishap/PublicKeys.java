package io.unidatum.exchange.drills.mishap;

import io.unidatum.exchange.drills.exchange.RunningExchange;
import java.util.List;
import java.util.regex.Pattern;

/** The vault's public keys, which an operator copies into the networks file. */
record PublicKeys(Pair ethereum, Pair bitcoin) {
    private static final Pattern KEY = Pattern.compile("\"(?:deposit|payout)_key\": \"(\\w+)\"");

    record Pair(String deposits, String payouts) {}

    static PublicKeys of(final RunningExchange exchange) {
        final List<String> keys = KEY.matcher(exchange.run(0, "vault", "--public-keys"))
                .results()
                .map(key -> key.group(1))
                .toList();
        return new PublicKeys(new Pair(keys.get(0), keys.get(1)), new Pair(keys.get(2), keys.get(3)));
    }
}
