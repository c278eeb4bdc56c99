package io.unidatum.exchange.web;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.unidatum.exchange.runtime.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.security.MessageDigest;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The pages, and the files that they reference or import. A browser may cache the files indefinitely, because their
 * version is a part of their path. {@code NAME.bundle.js} and {@code NAME.bundle.css} stand for a {@link Bundle}.
 * Immutable.
 */
final class PageFiles {
    static final String TRADING = "index.html";
    static final String OPERATOR = "operator.html";
    static final String OPERATORS_PAGE = "operators-page.html";
    static final String STATUS = "status.html";
    static final String PROOF = "proof.html";
    static final List<String> TRANSLATED = List.of(TRADING, STATUS, PROOF);
    private static final List<String> PAGES = List.of(TRADING, OPERATOR, OPERATORS_PAGE, STATUS, PROOF);

    static final int VERSION_BYTES = 8;

    private static final Pattern REFERENCE = Pattern.compile("\"page/([A-Za-z0-9./-]+)\"");
    private static final String LIBRARY = "uplot/";
    private static final String BUNDLE = ".bundle";
    private static final String LOGO = "logo";
    private static final String MANIFEST = "manifest.json";
    private static final String THEME = "theme.css";
    private static final String ICON = "icon.svg";

    /** Bundling and compressing are much of a gateway's start-up, and a process can start many gateways. */
    private static final Map<Look, PageFiles> BUILT = new ConcurrentHashMap<>();

    private final Brand brand;
    private final Texts texts = Texts.of(resource(Texts.FILE));
    private final Map<String, PageFile> files = new TreeMap<>();
    private final Map<String, Map<String, PageFile>> pages = new HashMap<>();
    private final String version;

    /** Everything that the files take from a brand without a logo. The links are text, because their order counts. */
    private record Look(Brand.Name name, String links, String style) {}

    PageFiles(final Brand brand) {
        this.brand = brand;
        final PageFile logo = brand.logoFile == null ? file(ICON, resource(ICON)) : brand.logo();
        // The manual's pages reference the icon and the theme.
        files.put(ICON, logo);
        add(THEME);
        files.put(LOGO, logo);
        files.put(MANIFEST, file(MANIFEST, Template.manifest(brand, LOGO, logo.contentType())));
        final MessageDigest hash = Sha256.digest();
        hash.update(resource(Texts.FILE).getBytes(UTF_8));
        for (final String page : PAGES) {
            final String html = resource(page);
            REFERENCE.matcher(html).results().forEach(reference -> add(reference.group(1)));
            hash.update(Template.fill(html, brand, Texts.ENGLISH, Map.of()).getBytes(UTF_8));
        }
        files.values().forEach(file -> hash.update(file.plain()));
        version = HexFormat.of().formatHex(hash.digest(), 0, VERSION_BYTES);
        PAGES.forEach(page -> pages.put(page, translations(page)));
    }

    /** Returns the files of a brand. They are built only once, unless the brand has a logo, whose file may change. */
    static PageFiles of(final Brand brand) {
        if (brand.logoFile != null) {
            return new PageFiles(brand);
        }
        return BUILT.computeIfAbsent(
                new Look(brand.name, String.valueOf(brand.links), brand.style()), look -> new PageFiles(brand));
    }

    String version() {
        return version;
    }

    Texts texts() {
        return texts;
    }

    Map<String, PageFile> files() {
        return files;
    }

    PageFile page(final String name) {
        return page(name, Texts.ENGLISH);
    }

    PageFile page(final String name, final String language) {
        return pages.get(name).get(language);
    }

    /**
     * Returns the English texts that a page and its scripts use. To load quickly, a page embeds the translations of
     * these texts only.
     */
    Set<String> textsOf(final String page) {
        final String html = resource(page);
        final String scripts = REFERENCE
                .matcher(html)
                .results()
                .map(reference -> reference.group(1))
                .filter(name -> name.endsWith(BUNDLE + ".js"))
                .map(name -> new String(files.get(name).plain(), UTF_8))
                .collect(Collectors.joining("\n"));
        return Texts.usedIn(html, scripts);
    }

    private void add(final String name) {
        if (files.containsKey(name)) {
            return;
        }
        final String main = name.replace(BUNDLE, "");
        if (main.equals(name)) {
            final String text = source(name);
            files.put(name, file(name, text));
            Bundle.importsOf(name, text).forEach(this::add);
        } else if (name.endsWith(".js")) {
            files.put(name, file(name, Bundle.script(main, this::source)));
            add(main);
        } else {
            files.put(name, file(name, Bundle.style(main, this::source)));
        }
    }

    private Map<String, PageFile> translations(final String name) {
        final String html = REFERENCE.matcher(resource(name)).replaceAll("\"page/" + version + "/$1\"");
        final Set<String> used = textsOf(name);
        final Map<String, PageFile> byLanguage = new HashMap<>();
        for (final String language :
                TRANSLATED.contains(name) ? texts.byLanguage().keySet() : Set.of(Texts.ENGLISH)) {
            final Map<String, String> own = new TreeMap<>(texts.byLanguage().get(language));
            own.keySet().retainAll(used);
            byLanguage.put(language, file(name, Template.fill(html, brand, language, own)));
        }
        return byLanguage;
    }

    private String source(final String name) {
        return name.startsWith(LIBRARY) ? library(name) : resource(name) + (name.equals(THEME) ? brand.style() : "");
    }

    private static PageFile file(final String name, final String text) {
        return PageFile.of(name, text.getBytes(UTF_8));
    }

    /**
     * Reads a file from the uPlot WebJar. Its path contains the version, which is looked up so that only the POM
     * defines it.
     */
    private static String library(final String name) {
        final String descriptor = "/META-INF/maven/org.webjars.npm/uplot/pom.properties";
        final Properties properties = new Properties();
        try (InputStream in = PageFiles.class.getResourceAsStream(descriptor)) {
            properties.load(in);
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
        return resource("/META-INF/resources/webjars/uplot/" + properties.getProperty("version") + "/dist/"
                + name.substring(LIBRARY.length()));
    }

    static String resource(final String name) {
        try (InputStream stream = PageFiles.class.getResourceAsStream(name)) {
            if (stream == null) {
                throw new IllegalStateException("the page names a file that does not exist: " + name);
            }
            // A checkout on Windows may have CRLF line endings.
            return new String(stream.readAllBytes(), UTF_8).replace("\r\n", "\n");
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }
}
