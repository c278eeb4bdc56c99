package io.unidatum.exchange.client.view;

import io.unidatum.exchange.sbe.common.Role;

/**
 * A public key and its role.
 *
 * @param publicKeyHex Ed25519 public key, 64 lower-case hex digits.
 * @param enabled false if the role was revoked.
 */
public record PrincipalView(String publicKeyHex, Role role, boolean enabled) {}
