/** Address derivation and validation for all networks, and routing of withdrawals. Needs no node or private key. */
package io.unidatum.exchange.network.address;
