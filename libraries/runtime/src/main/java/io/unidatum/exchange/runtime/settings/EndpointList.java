package io.unidatum.exchange.runtime.settings;

import java.util.List;

/** The host:port addresses of a component's instances, in instance order. */
public record EndpointList(List<String> all) {
    private static final int MAX_ENDPOINTS = 9;
    private static final int MAX_PORT = 65_535;

    public EndpointList {
        all = List.copyOf(all);
    }

    /**
     * Parses a list of endpoints.
     *
     * @param text comma-separated host:port pairs.
     * @throws IllegalArgumentException if an entry is malformed or there are too many.
     */
    public static EndpointList of(final String text) {
        final List<String> all = List.of(text.split(" *, *"));
        if (all.size() > MAX_ENDPOINTS || !all.stream().allMatch(EndpointList::isEndpoint)) {
            throw new IllegalArgumentException();
        }
        return new EndpointList(all);
    }

    private static boolean isEndpoint(final String text) {
        if (!text.matches("[A-Za-z0-9._-]+:[0-9]{1,5}")) {
            return false;
        }
        final int port = Integer.parseInt(text.substring(text.indexOf(':') + 1));
        return port >= 1 && port <= MAX_PORT;
    }

    /** Returns an HTTP URL with the given path for each endpoint, in order. */
    public List<String> urls(final String path) {
        return all.stream().map(endpoint -> "http://" + endpoint + path).toList();
    }

    @Override
    public String toString() {
        return String.join(",", all);
    }
}
