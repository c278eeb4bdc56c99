/**
 * Builds the manual that is served under {@code /docs} and printed by {@code exchange manual}: pages, search, schemas,
 * the error catalogue and {@code llms.txt}, all from {@code docs/} and its index of pages. Start with
 * {@link io.unidatum.exchange.docs.DocsBuilder}.
 */
package io.unidatum.exchange.docs;
