/**
 * Browser sign-up and login. Requests under {@code /api/v1/people} are forwarded to the accounts service, and new
 * sessions are returned as cookies. Start with {@link io.unidatum.exchange.gateway.protocol.people.PeopleRoutes}.
 *
 * <p>A gateway verifies sessions locally, as it does API keys. It can neither open an account nor create a key.
 */
package io.unidatum.exchange.gateway.protocol.people;
