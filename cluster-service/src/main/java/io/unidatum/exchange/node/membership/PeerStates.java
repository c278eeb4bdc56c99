package io.unidatum.exchange.node.membership;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.runtime.JsonClient;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Fetches the {@link MemberState} of members. Blocks for up to one second per member. Not thread safe. */
public final class PeerStates {
    /** The path at which a member's status server serves its state. */
    public static final String PATH = "/internal/member";

    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private final ObjectMapper mapper = new ObjectMapper();
    private final JsonClient client = new JsonClient(TIMEOUT);
    private final List<MemberEndpoints> members;

    public PeerStates(final List<MemberEndpoints> members) {
        this.members = members;
    }

    /** Creates a client that queries every member except the given one. */
    public static PeerStates ofOthers(final List<MemberEndpoints> members, final int ownId) {
        return new PeerStates(
                members.stream().filter(member -> member.memberId() != ownId).toList());
    }

    /** Queries each member in turn and returns the states of those that respond. */
    public List<MemberState> query() {
        final List<MemberState> responses = new ArrayList<>();
        for (final MemberEndpoints member : members) {
            final MemberState state = query(member);
            if (state != null) {
                responses.add(state);
            }
        }
        return responses;
    }

    /** Queries one member; returns null if it does not respond. */
    public MemberState query(final MemberEndpoints member) {
        try {
            final MemberState state =
                    MemberState.fromMap(mapper.treeToValue(client.get(member.status(), PATH), Map.class));
            return state.memberId() == member.memberId() ? state : null;
        } catch (final IOException | IllegalArgumentException ex) {
            return null;
        }
    }
}
