package io.unidatum.exchange.runtime;

import io.nayuki.qrcodegen.QrCode;

/** Renders QR codes as SVG paths. */
public final class QrCodes {
    private static final int QUIET = 4;

    private QrCodes() {}

    /**
     * Encodes text as a QR code.
     *
     * @return SVG path data with one unit per module, offset by a 4-module quiet zone; see {@link #size}.
     */
    public static String path(final String text) {
        final QrCode code = QrCode.encodeText(text, QrCode.Ecc.MEDIUM);
        final StringBuilder path = new StringBuilder();
        for (int y = 0; y < code.size; y++) {
            for (int x = 0; x < code.size; x++) {
                int length = 0;
                while (code.getModule(x + length, y)) {
                    length++;
                }
                if (length > 0) {
                    path.append('M').append(x + QUIET).append(' ').append(y + QUIET);
                    path.append('h')
                            .append(length)
                            .append("v1h-")
                            .append(length)
                            .append('z');
                    x += length;
                }
            }
        }
        return path.toString();
    }

    /** Returns the side length of a text's QR code in modules, including the quiet zone. */
    public static int size(final String text) {
        return QrCode.encodeText(text, QrCode.Ecc.MEDIUM).size + 2 * QUIET;
    }
}
