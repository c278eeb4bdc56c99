package io.unidatum.exchange.node.standby;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.node.membership.TakeOver;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.runtime.JsonClient;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Finds out which members of the second site can take part in a take-over. Changes nothing. Blocks. */
public final class SiteSurvey {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    final JsonClient client = new JsonClient(TIMEOUT);
    final List<MemberEndpoints> members;

    /** All standbys that respond. Each of them must revoke its leases. */
    final List<MemberEndpoints> grantors = new ArrayList<>();

    /** The standbys that are to become nodes. */
    final List<MemberEndpoints> standbys = new ArrayList<>();

    private TakeOver begun;
    private int nodes;
    private int copies;

    /**
     * Queries each member.
     *
     * @param progress receives messages for the operator.
     * @throws IOException unless a majority of them is fit to take over, or has begun to.
     */
    public SiteSurvey(final List<MemberEndpoints> members, final Consumer<String> progress) throws IOException {
        this.members = members;
        for (final MemberEndpoints member : members) {
            try {
                add(member, progress);
            } catch (final IOException ex) {
                progress.accept("Member " + member.memberId() + " is left out: " + ex.getMessage()
                        + ". Promote again once it runs.");
            }
        }
        if (begun == null && copies <= members.size() / 2) {
            throw new IOException("only " + copies + " of the " + members.size()
                    + " members of CLUSTER_HOSTS are standbys with a complete copy, and it takes a majority");
        }
    }

    /** Whether nodes have already been promoted here, which implies that the first site has been fenced. */
    public boolean isBegun() {
        return begun != null;
    }

    /** Null unless {@link #isBegun()}. */
    TakeOver begun() {
        return begun;
    }

    int nodes() {
        return nodes;
    }

    JsonNode health(final String endpoint) throws IOException {
        return client.get(endpoint, "/health");
    }

    List<JsonNode> health(final List<MemberEndpoints> some) throws IOException {
        final List<JsonNode> all = new ArrayList<>();
        for (final MemberEndpoints member : some) {
            all.add(health(member.status()));
        }
        return all;
    }

    private void add(final MemberEndpoints member, final Consumer<String> progress) throws IOException {
        final JsonNode health = health(member.status());
        if (!Standby.ROLE.equals(health.path("role").asText())) {
            begun = TakeOver.fetch(client, member).orElse(begun);
            nodes++;
            return;
        }
        grantors.add(member);
        if (health.has("damagedFile")) {
            progress.accept("Member " + member.memberId() + " is left out: "
                    + health.path("damagedFile").asText() + " is damaged. Start it with an empty folder.");
            return;
        }
        standbys.add(member);
        if (health.path("hasCopy").asBoolean()) {
            copies++;
        }
    }
}
