package io.unidatum.exchange.web;

import io.unidatum.exchange.runtime.settings.Checks;
import io.unidatum.exchange.runtime.settings.Setting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** The operator's branding of the web pages. Not thread safe; do not modify it after launch. */
public final class Brand {
    private static final int MAX_LOGO_BYTES = 100_000;

    @Setting(
            name = "BRAND_NAME",
            allowed = "a name of up to 40 characters",
            text = "Name of the exchange on its pages, in e-mail and in authenticator apps")
    public Name name = new Name("Exchange");

    @Setting(name = "BRAND_LOGO_FILE", text = "Logo and icon of the pages: a square .svg or .png file of up to 100 kB")
    public Path logoFile;

    @Setting(
            name = "BRAND_ACCENT_COLOUR",
            label = "COLOUR",
            allowed = Colour.ALLOWED,
            text = "Colour of links, choices and main buttons; each theme adjusts it until it is readable")
    public Colour accent;

    @Setting(
            name = "BRAND_UP_COLOUR",
            label = "COLOUR",
            allowed = Colour.ALLOWED,
            text = "Colour of buying and of rising prices. Not set: green")
    public Colour up;

    @Setting(
            name = "BRAND_DOWN_COLOUR",
            label = "COLOUR",
            allowed = Colour.ALLOWED,
            text = "Colour of selling and of falling prices. Not set: red")
    public Colour down;

    @Setting(
            name = "BRAND_LINKS",
            label = "LINKS",
            allowed = "links such as Terms=https://example.com/terms or Help=mailto:help@example.com,"
                    + " separated by commas",
            text = "Links at the foot of the trading page")
    public Links links;

    /** The display name of the exchange. */
    public record Name(String text) {
        public static Name of(final String text) {
            Checks.check(text.matches("\\P{Cc}{1,40}"), "not a name: " + text);
            return new Name(text);
        }

        @Override
        public String toString() {
            return text;
        }
    }

    /** URLs by label, in the configured order. */
    public record Links(Map<String, String> byLabel) {
        public static Links of(final String text) {
            final Map<String, String> byLabel = new LinkedHashMap<>();
            for (final String link : text.split(",")) {
                final String[] parts = link.strip().split("\\s*=\\s*", 2);
                Checks.check(
                        parts.length == 2 && !parts[0].isEmpty() && parts[1].matches("(https?://|mailto:)\\S+"),
                        "not a link: " + link);
                Checks.check(byLabel.put(parts[0], parts[1]) == null, "two links have the label " + parts[0]);
            }
            return new Links(byLabel);
        }

        @Override
        public String toString() {
            return byLabel.entrySet().stream().map(Object::toString).collect(Collectors.joining(","));
        }
    }

    /** Loads the logo. {@link #logoFile} must be set. */
    PageFile logo() {
        final String file = logoFile.toString().toLowerCase(Locale.ROOT);
        Checks.check(file.endsWith(".svg") || file.endsWith(".png"), "BRAND_LOGO_FILE is not a .svg or .png file");
        try {
            Checks.check(Files.size(logoFile) <= MAX_LOGO_BYTES, "BRAND_LOGO_FILE is larger than 100 kB");
            return PageFile.of(file, Files.readAllBytes(logoFile));
        } catch (final IOException ex) {
            throw new IllegalArgumentException("BRAND_LOGO_FILE cannot be read: " + logoFile, ex);
        }
    }

    /** Returns the CSS custom properties from which theme.css reads the brand colours. */
    String style() {
        return ":root {" + variables("accent", accent) + variables("up", up) + variables("down", down) + " }\n";
    }

    private static String variables(final String role, final Colour colour) {
        return colour == null
                ? ""
                : " --brand-%1$s-dark: %2$s; --brand-%1$s-light: %3$s; --brand-%1$s-soft: %4$s22;"
                        .formatted(
                                role,
                                colour.readableOn(Colour.DARK_BACKGROUND),
                                colour.readableOn(Colour.LIGHT_BACKGROUND),
                                colour);
    }
}
