package io.unidatum.exchange.runtime.site;

import java.nio.file.Path;
import java.util.List;

/**
 * A process that runs by a lease.
 *
 * @param members status endpoints of its site's nodes.
 * @param epoch the least that its site's epoch can be. Only nodes know of earlier take-overs; they tell the grantors.
 * @param emptyMember its member id if it is a node without any data, else {@link #NOT_EMPTY}.
 * @param revocationFile where it records that its site was revoked.
 */
public record LeaseHolder(List<String> members, long epoch, int emptyMember, Path revocationFile) {
    public static final long FIRST_EPOCH = 1;
    public static final int NOT_EMPTY = -1;

    /** Returns the name in leases of the site whose nodes have these status endpoints. */
    public static String siteOf(final List<String> members) {
        return String.join(",", members);
    }
}
