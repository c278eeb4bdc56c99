package io.unidatum.exchange.runtime.site;

import java.nio.file.Path;
import java.util.List;

/**
 * Describes a process that needs a site lease to run.
 *
 * @param members the status endpoints of its site's nodes.
 * @param epoch a lower bound on its site's epoch. Only nodes record earlier takeovers, and report them to grantors.
 * @param emptyMember its member id if it is a node without any data, else {@link #NOT_EMPTY}.
 * @param revocationFile the file in which it records that its site was revoked.
 */
public record LeaseHolder(List<String> members, long epoch, int emptyMember, Path revocationFile) {
    public static final long FIRST_EPOCH = 1;
    public static final int NOT_EMPTY = -1;

    /** Derives the site name used in leases from the nodes' status endpoints. */
    public static String siteOf(final List<String> members) {
        return String.join(",", members);
    }
}
