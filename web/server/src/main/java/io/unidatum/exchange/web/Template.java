package io.unidatum.exchange.web;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Inserts the brand and translations into a page, so that it renders correctly before any script has loaded. */
final class Template {
    /** Matches a placeholder, which holds a variable name or a text to translate. */
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{\\{([^}]+)}}");

    private Template() {}

    static String fill(final String html, final Brand brand, final String language, final Map<String, String> texts) {
        return PLACEHOLDER
                .matcher(html)
                .replaceAll(placeholder -> Matcher.quoteReplacement(
                        switch (placeholder.group(1)) {
                            case "name" -> escaped(brand.name.text());
                            case "links" -> brand.links == null ? "" : links(brand.links);
                            case "language" -> language;
                            case "direction" -> Texts.direction(language);
                            case "texts" -> byHash(texts).encode().replace("<", "\\u003c");
                            default -> escaped(texts.getOrDefault(placeholder.group(1), placeholder.group(1)));
                        }));
    }

    /**
     * Keys each translation by the hash of its English text, which {@code texts.js} computes too. The scripts already
     * contain the English texts, and a second copy would delay the first paint.
     */
    private static JsonObject byHash(final Map<String, String> texts) {
        final JsonObject json = new JsonObject();
        texts.forEach((english, translated) -> {
            final String key = Integer.toString(english.hashCode());
            if (json.containsKey(key)) {
                throw new IllegalStateException("another text has the same hash, so reword this one: " + english);
            }
            json.put(key, translated);
        });
        return json;
    }

    /** Builds the web app manifest. Its URLs are relative to its location, two levels below the page. */
    static String manifest(final Brand brand, final String logo, final String logoType) {
        return JsonObject.of(
                        "name", brand.name.text(),
                        "start_url", "../../",
                        "scope", "../../",
                        "display", "standalone",
                        "icons", JsonArray.of(JsonObject.of("src", logo, "type", logoType, "sizes", "any")))
                .encode();
    }

    private static String links(final Brand.Links links) {
        return links.byLabel().entrySet().stream()
                .map(link -> "<a href=\"%s\" target=\"_blank\" rel=\"noreferrer\">%s</a>"
                        .formatted(escaped(link.getValue()), escaped(link.getKey())))
                .collect(Collectors.joining());
    }

    private static String escaped(final String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace("\"", "&quot;");
    }
}
