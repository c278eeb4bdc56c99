package io.unidatum.exchange.runtime.settings;

import java.net.URI;
import java.util.List;
import java.util.stream.Collectors;

/** The URLs of a component's instances. */
public record UrlList(List<URI> all) {
    public UrlList {
        all = List.copyOf(all);
    }

    public static UrlList of(final URI... urls) {
        return new UrlList(List.of(urls));
    }

    @Override
    public String toString() {
        return all.stream().map(URI::toString).collect(Collectors.joining(","));
    }
}
