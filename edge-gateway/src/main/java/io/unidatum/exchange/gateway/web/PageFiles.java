package io.unidatum.exchange.gateway.web;

import io.unidatum.exchange.runtime.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The pages, and the files that they name. A browser fetches all files of a page at once instead of import by import,
 * and may keep them for ever, because their version is a part of their path. Immutable.
 */
record PageFiles(String version, Map<String, PageFile> pages, Map<String, PageFile> files) {
    static final String TRADING = "index.html";
    static final String OPERATOR = "operator.html";
    static final String DESK = "desk.html";
    private static final List<String> PAGES = List.of(TRADING, OPERATOR, DESK);

    static final int VERSION_BYTES = 8;

    private static final Pattern REFERENCE = Pattern.compile("\"page/([A-Za-z0-9./-]+)\"");
    private static final String LIBRARY = "uplot/";

    static PageFiles load() {
        final Map<String, PageFile> files = new TreeMap<>();
        final MessageDigest hash = Sha256.digest();
        for (final String page : PAGES) {
            final byte[] html = resource(page);
            hash.update(html);
            final Matcher references = REFERENCE.matcher(new String(html, StandardCharsets.UTF_8));
            while (references.find()) {
                final String name = references.group(1);
                final byte[] content = name.startsWith(LIBRARY) ? library(name) : resource(name);
                files.put(name, PageFile.of(name, content));
                hash.update(content);
            }
        }
        final String version = HexFormat.of().formatHex(hash.digest(), 0, VERSION_BYTES);
        return new PageFiles(
                version,
                PAGES.stream().collect(Collectors.toMap(name -> name, name -> page(name, version))),
                Map.copyOf(files));
    }

    private static PageFile page(final String name, final String version) {
        final String html = new String(resource(name), StandardCharsets.UTF_8);
        final String versioned = REFERENCE.matcher(html).replaceAll("\"page/" + version + "/$1\"");
        return PageFile.of(name, versioned.getBytes(StandardCharsets.UTF_8));
    }

    private static byte[] resource(final String name) {
        return read(PageFiles.class.getResourceAsStream(name), name);
    }

    /** A WebJar's path has its version, which the POM alone decides. */
    private static byte[] library(final String name) {
        final String descriptor = "/META-INF/maven/org.webjars.npm/uplot/pom.properties";
        final Properties properties = new Properties();
        try (InputStream in = PageFiles.class.getResourceAsStream(descriptor)) {
            properties.load(in);
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
        final String path = "/META-INF/resources/webjars/uplot/" + properties.getProperty("version") + "/dist/"
                + name.substring(LIBRARY.length());
        return read(PageFiles.class.getResourceAsStream(path), path);
    }

    private static byte[] read(final InputStream stream, final String name) {
        if (stream == null) {
            throw new IllegalStateException("the page names a file that does not exist: " + name);
        }
        try (stream) {
            return stream.readAllBytes();
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }
}
