/** Authenticates and serves the requests of outside programs: a custodian, and a firm's back end. */
package io.unidatum.exchange.ledger.signed;
