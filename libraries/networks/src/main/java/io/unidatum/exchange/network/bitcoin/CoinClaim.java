package io.unidatum.exchange.network.bitcoin;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A signed payment's claim on a coin, as the vault states it when it refuses to sign that coin again.
 *
 * @param payment the payment's number; {@link #UNKNOWN} if the vault does not state it.
 */
public record CoinClaim(String coin, long payment) {
    /** The vault names no payment if the coin is already an input of the one that it is asked to sign. */
    public static final long UNKNOWN = -1;

    /** Keeps a refusal short enough for a log line. The rest is named when the request is repeated. */
    private static final int MAX_NAMED = 20;

    private static final Pattern TEXT =
            Pattern.compile("coin ([0-9a-f]{64}:\\d+) is spent already(?: by payment (\\d{1,18}))?");

    /** Formats claims as the message of a refusal. */
    public static String refusal(final List<CoinClaim> claims) {
        return claims.stream()
                .limit(MAX_NAMED)
                .map(claim -> "coin " + claim.coin + " is spent already by payment " + claim.payment)
                .collect(Collectors.joining("; "));
    }

    /** Returns the claims that a refusal names; none if it has another reason. */
    public static List<CoinClaim> in(final String refusal) {
        return TEXT.matcher(refusal)
                .results()
                .map(found -> new CoinClaim(
                        found.group(1), found.group(2) == null ? UNKNOWN : Long.parseLong(found.group(2))))
                .toList();
    }
}
