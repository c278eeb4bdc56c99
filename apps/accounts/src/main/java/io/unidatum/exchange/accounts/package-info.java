/**
 * User accounts: sign-up, passwords, second factors, sessions and API keys. Start with
 * {@link io.unidatum.exchange.accounts.AccountsService}, which registers
 * {@link io.unidatum.exchange.accounts.LoginHandlers} and the other request handlers.
 *
 * <p>Identities are stored in the PostgreSQL schema {@code people}. Trading permissions are API keys in the cluster's
 * state, so a logged-in user can trade while PostgreSQL or this process is down.
 */
package io.unidatum.exchange.accounts;
