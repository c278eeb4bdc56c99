package io.unidatum.exchange.gateway.core.destination;

/**
 * The recipient of a withdrawal, or an entry of an address book.
 *
 * @param beneficiary the recipient's name, which may end with a bank's code; empty if none is given.
 */
public record Payee(String address, String beneficiary) {}
