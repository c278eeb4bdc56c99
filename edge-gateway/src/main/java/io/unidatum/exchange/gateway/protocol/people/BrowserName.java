package io.unidatum.exchange.gateway.protocol.people;

/** Derives a readable browser name, such as "Chrome on Linux". */
final class BrowserName {
    /** The order matters, because user agents also name the browsers that they imitate. The first match wins. */
    private static final String[][] BROWSERS = {
        {"Edg", "Edge"},
        {"OPR/", "Opera"},
        {"SamsungBrowser/", "Samsung Internet"},
        {"Firefox/", "Firefox"},
        {"FxiOS/", "Firefox"},
        {"Chrome/", "Chrome"},
        {"CriOS/", "Chrome"},
        {"Safari/", "Safari"}
    };

    private static final String[][] SYSTEMS = {
        {"iPhone", "iPhone"},
        {"iPad", "iPad"},
        {"Android", "Android"},
        {"Windows", "Windows"},
        {"Macintosh", "Mac"},
        {"CrOS", "ChromeOS"},
        {"Linux", "Linux"}
    };

    private BrowserName() {}

    /** Parses a User-Agent header. An unrecognised value is returned unchanged. */
    static String of(final String agent) {
        final String browser = agent == null ? null : find(BROWSERS, agent);
        final String system = browser == null ? null : find(SYSTEMS, agent);
        return browser == null ? agent : system == null ? browser : browser + " on " + system;
    }

    private static String find(final String[][] names, final String agent) {
        for (final String[] name : names) {
            if (agent.contains(name[0])) {
                return name[1];
            }
        }
        return null;
    }
}
