package io.unidatum.exchange.runtime.settings;

import java.util.List;

/** Where the copies of a part are reached: host:port of each, the first copy first. */
public record Endpoints(List<String> all) {
    private static final int MOST = 9;
    private static final int MAX_PORT = 65_535;

    public Endpoints {
        all = List.copyOf(all);
    }

    /**
     * Reads them.
     *
     * @param text host:port of each, separated by commas.
     * @throws IllegalArgumentException if it is something else.
     */
    public static Endpoints of(final String text) {
        final List<String> all = List.of(text.split(" *, *"));
        if (all.size() > MOST || !all.stream().allMatch(Endpoints::isEndpoint)) {
            throw new IllegalArgumentException();
        }
        return new Endpoints(all);
    }

    private static boolean isEndpoint(final String text) {
        if (!text.matches("[A-Za-z0-9._-]+:[0-9]{1,5}")) {
            return false;
        }
        final int port = Integer.parseInt(text.substring(text.indexOf(':') + 1));
        return port >= 1 && port <= MAX_PORT;
    }

    /** Each as a URL, in the same order. */
    public List<String> urls(final String path) {
        return all.stream().map(endpoint -> "http://" + endpoint + path).toList();
    }

    @Override
    public String toString() {
        return String.join(",", all);
    }
}
