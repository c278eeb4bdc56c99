package io.unidatum.exchange.protocol;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The endpoints of one cluster member. All ports are derived from a base port: member {@code i} uses
 * {@code basePort + 10 * i} and the next few, so several members fit on one host and nothing else needs configuring.
 *
 * @param memberId the member's id, from 0 to 9.
 * @param host name or address at which other hosts reach the member.
 * @param firstPort the first of its ports.
 */
public record MemberEndpoints(int memberId, String host, int firstPort) {
    /** Number of ports reserved for each member. */
    public static final int PORTS_PER_MEMBER = 10;

    private static final int NETWORK_MTU = 1408;
    private static final int ONE_MACHINE_MTU = 8 * 1024;

    private static final int MAX_MEMBERS = 10;

    /**
     * Endpoints of all members of a cluster.
     *
     * @param hosts comma-separated hosts in member order: {@code 127.0.0.1,127.0.0.1,127.0.0.1}.
     * @param basePort the first port of member 0.
     * @throws IllegalArgumentException if there are no hosts, more than 10, a blank one, or a port is out of range.
     */
    public static List<MemberEndpoints> parse(final String hosts, final int basePort) {
        final String[] names = hosts.split(",", -1);
        if (names.length > MAX_MEMBERS) {
            throw new IllegalArgumentException("more than " + MAX_MEMBERS + " cluster hosts: " + hosts);
        }
        final List<MemberEndpoints> members = new ArrayList<>(names.length);
        for (int i = 0; i < names.length; i++) {
            final String name = names[i].strip();
            if (name.isEmpty()) {
                throw new IllegalArgumentException("an empty name in the list of cluster hosts: '" + hosts + "'");
            }
            final int firstPort = basePort + PORTS_PER_MEMBER * i;
            if (firstPort < 1 || firstPort + PORTS_PER_MEMBER > 65_536) {
                throw new IllegalArgumentException("cluster base port out of range: " + basePort);
            }
            members.add(new MemberEndpoints(i, name, firstPort));
        }
        return List.copyOf(members);
    }

    /** Archive control requests, as HOST:PORT. */
    public String archiveControl() {
        return endpoint(0);
    }

    /** Client ingress, as HOST:PORT. */
    public String ingress() {
        return endpoint(1);
    }

    /** Consensus messages between members, as HOST:PORT. */
    public String consensus() {
        return endpoint(2);
    }

    /** The endpoint on which the member receives the leader's log, as HOST:PORT. */
    public String log() {
        return endpoint(3);
    }

    /** Log catch-up endpoint, as HOST:PORT. */
    public String catchup() {
        return endpoint(4);
    }

    /** Archive replication between members, as HOST:PORT. */
    public String replication() {
        return endpoint(5);
    }

    /** The endpoint of the node's HTTP status server, which serves {@code /health}, as HOST:PORT. */
    public String status() {
        return endpoint(6);
    }

    /** The endpoint at which readers subscribe to the member's live frames, as HOST:PORT. */
    public String liveFrames() {
        return host + ":" + liveFramesPort();
    }

    /** UDP port of the live frames. */
    public int liveFramesPort() {
        return firstPort + 7;
    }

    /** Port of the node's HTTP status. */
    public int statusPort() {
        return firstPort + 6;
    }

    /**
     * Returns the MTU in bytes for members and their clients. A cluster on loopback uses a larger MTU, which avoids
     * most system calls under load.
     */
    public static int mtuLength(final List<MemberEndpoints> members) {
        final boolean isOneMachine = members.stream()
                .allMatch(member ->
                        member.host().startsWith("127.") || member.host().equals("localhost"));
        return isOneMachine ? ONE_MACHINE_MTU : NETWORK_MTU;
    }

    /** The list a cluster client connects with: {@code 0=host:port,1=host:port,2=host:port}. */
    public static String ingressEndpoints(final List<MemberEndpoints> members) {
        return members.stream()
                .map(member -> member.memberId() + "=" + member.ingress())
                .collect(Collectors.joining(","));
    }

    private String endpoint(final int index) {
        return host + ":" + (firstPort + index);
    }
}
