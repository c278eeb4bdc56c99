/** Where withdrawals go: addresses of all kinds of networks, and which network is meant. Needs no node and no key. */
package io.unidatum.exchange.network.address;
