/**
 * The operators' page: a separate process that holds an operator key and runs {@code exchange admin} actions for
 * authenticated users. Start with {@link io.unidatum.exchange.cli.page.DeskCommand};
 * {@link io.unidatum.exchange.cli.page.PageRoutes} defines the API.
 *
 * <p>Operators need the page most during outages, so it keeps its users in a file and runs without PostgreSQL or Redis.
 * Only database-backed features, such as the queries in {@code records.sql}, are then unavailable.
 */
package io.unidatum.exchange.cli.page;
