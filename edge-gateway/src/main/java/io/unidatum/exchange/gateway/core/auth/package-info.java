/**
 * Authentication: API keys, HMAC-SHA256 signatures, browser sessions and development test accounts. Start with
 * {@link io.unidatum.exchange.gateway.core.auth.Authenticator}.
 *
 * <p>Nothing here logs or prints a secret or a signature.
 */
package io.unidatum.exchange.gateway.core.auth;
