/**
 * The pages for traders and operators: static files that a browser gets from the gateway, and that use the public API
 * alone. Start with {@link io.unidatum.exchange.web.Pages}; the files are in this package's resources,
 * beginning with {@code index.html} and {@code operator.html}. The package {@code docs} makes the manual's pages.
 * The operator's {@link io.unidatum.exchange.web.Brand} and the texts of one language are filled in here.
 *
 * <p>Depends on no other gateway package.
 */
package io.unidatum.exchange.web;
