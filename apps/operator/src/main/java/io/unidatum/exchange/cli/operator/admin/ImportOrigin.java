package io.unidatum.exchange.cli.operator.admin;

/**
 * The file that an import reads.
 *
 * @param fileHash its SHA-256, in hex.
 * @param layout the fingerprint of its header.
 * @param reading the stated meanings of its columns, or the name of its standard.
 * @param label the text that customers see with each payment.
 */
record ImportOrigin(String fileHash, String layout, String reading, String label) {}
