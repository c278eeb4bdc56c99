/**
 * Build steps that speed up start-up: extracting PostgreSQL, creating its template data folder, and writing a class
 * data sharing archive.
 *
 * <p>All are optional; without them the exchange only starts more slowly.
 */
package io.unidatum.exchange.cli.prepare;
