package io.unidatum.exchange.network;

import io.unidatum.exchange.runtime.settings.PathText;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Objects;
import java.util.Optional;

/**
 * Finds the credentials for a node. They are in the URL, as {@code user:password@}, or in the cookie file that its
 * fragment names, as {@code #cookie=PATH}. A fragment is never sent to the node.
 */
final class NodeCredentials {
    private static final String COOKIE = "cookie=";
    private static final int MAX_COOKIE_BYTES = 1_024;

    private NodeCredentials() {}

    /** Throws {@link IllegalArgumentException} if the URL has a fragment that would be ignored or misread. */
    static void check(final String network, final URI url) {
        final String fragment = url.getFragment();
        if (fragment == null) {
            return;
        }
        if (!fragment.startsWith(COOKIE)) {
            throw new IllegalArgumentException(
                    network + ": a # in nodes must begin #cookie=PATH; in a password, write it as %23");
        }
        if (PathText.isMisread(fragment.substring(COOKIE.length()))) {
            throw new IllegalArgumentException(network + ": a cookie file in nodes must be " + PathText.ALLOWED);
        }
    }

    /**
     * Returns the value of the header {@code Authorization}; empty if the URL has no credentials. A node writes a new
     * cookie whenever it starts, so the file is read for every request.
     *
     * @throws NodeException if the cookie file cannot be used.
     */
    static Optional<String> header(final URI url) throws NodeException {
        final String fragment = Objects.toString(url.getFragment(), "");
        final String credentials =
                fragment.startsWith(COOKIE) ? readCookie(fragment.substring(COOKIE.length())) : url.getUserInfo();
        return Optional.ofNullable(credentials)
                .map(text -> "Basic " + Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8)));
    }

    private static String readCookie(final String file) throws NodeException {
        final String text;
        try (InputStream in = Files.newInputStream(Path.of(file))) {
            text = new String(in.readNBytes(MAX_COOKIE_BYTES), StandardCharsets.UTF_8).strip();
        } catch (final NoSuchFileException ex) {
            throw new NodeException("there is no cookie file " + file + ": does its node run?");
        } catch (final IOException | InvalidPathException ex) {
            throw new NodeException(
                    "this user cannot read the cookie file " + file + ": see the node's rpccookieperms");
        }
        if (!text.matches("[^:\\s]+:\\S+")) {
            throw new NodeException(file + " is not a cookie file, which has one line of the form user:password");
        }
        return text;
    }
}
