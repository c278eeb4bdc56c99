package io.unidatum.exchange.runtime.http;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.UnknownHostException;
import java.net.http.HttpRequest;

/** Builds requests to URLs that an operator has configured. */
public final class HttpRequests {
    private HttpRequests() {}

    /**
     * Starts a request. The JDK's client rejects host names with an underscore, which containers often have, so such a
     * name is resolved here.
     *
     * @throws IOException if the URL is invalid, or such a name is unknown.
     */
    public static HttpRequest.Builder to(final String url) throws IOException {
        try {
            final URI uri = new URI(url);
            if (uri.getHost() != null || uri.getAuthority() == null || !"http".equals(uri.getScheme())) {
                return HttpRequest.newBuilder(uri);
            }
            final URL lenient = uri.toURL();
            final String address = InetAddress.getByName(lenient.getHost()).getHostAddress();
            final URI server = new URI("http", null, address, lenient.getPort(), null, null, null);
            return HttpRequest.newBuilder(new URI(server + lenient.getFile()));
        } catch (final UnknownHostException ex) {
            throw new ConnectException("unknown host " + ex.getMessage());
        } catch (final URISyntaxException | IllegalArgumentException ex) {
            throw new IOException("invalid URL", ex);
        }
    }
}
