package io.unidatum.exchange.runtime.site;

import io.unidatum.exchange.runtime.JsonRequest;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/**
 * A request for a lease. All fields are sent as query parameters.
 *
 * @param revokedEpoch the last epoch that the holder knows to be revoked, or 0.
 * @param emptyMember see {@link LeaseHolder}.
 * @param challenge the witness's challenge, echoed if a majority of the standbys has granted a lease since the holder
 *     received it; otherwise empty.
 */
record LeaseRequest(String site, long epoch, long revokedEpoch, int emptyMember, String challenge) {
    static final String PATH = "/internal/lease";

    private static final int MAX_SITE_LENGTH = 4_096;
    private static final int MAX_MEMBER_ID = 9;

    static LeaseRequest of(final JsonRequest request) {
        final String site = request.text("site");
        if (site == null || site.length() > MAX_SITE_LENGTH || site.chars().anyMatch(Character::isISOControl)) {
            throw new IllegalArgumentException("site must list the status endpoints of its nodes");
        }
        return new LeaseRequest(
                site,
                request.number("epoch", LeaseHolder.FIRST_EPOCH, LeaseHolder.FIRST_EPOCH, Integer.MAX_VALUE),
                request.number("revokedEpoch", 0, 0, Integer.MAX_VALUE),
                (int) request.number("emptyMember", LeaseHolder.NOT_EMPTY, LeaseHolder.NOT_EMPTY, MAX_MEMBER_ID),
                Objects.requireNonNullElse(request.text("challenge"), ""));
    }

    int memberCount() {
        return site.split(",").length;
    }

    String pathAndQuery() {
        return PATH + "?site=" + URLEncoder.encode(site, StandardCharsets.UTF_8)
                + "&epoch=" + epoch
                + "&revokedEpoch=" + revokedEpoch
                + "&emptyMember=" + emptyMember
                + "&challenge=" + URLEncoder.encode(challenge, StandardCharsets.UTF_8);
    }
}
