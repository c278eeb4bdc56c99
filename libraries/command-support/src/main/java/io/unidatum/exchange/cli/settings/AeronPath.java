package io.unidatum.exchange.cli.settings;

import io.unidatum.exchange.cli.base.UserError;
import java.nio.charset.StandardCharsets;

/** Checks a folder for Aeron's buffers. A media driver tells its clients the buffers' paths in ASCII. */
public final class AeronPath {
    private AeronPath() {}

    /**
     * Checks an absolute path.
     *
     * @param source the setting or option that names the folder.
     * @throws UserError if Aeron's clients would not find their buffers there.
     */
    public static void check(final String source, final String path) {
        if (!StandardCharsets.US_ASCII.newEncoder().canEncode(path)) {
            throw new UserError("Aeron cannot use " + path + ": give " + source + " a path of ASCII characters only");
        }
    }
}
