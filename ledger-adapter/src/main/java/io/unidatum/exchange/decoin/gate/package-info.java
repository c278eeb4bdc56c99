/**
 * A fencing proxy for the DeCoin node, used when there are several ledger adapters. It forwards only the latest term's
 * transfers, and each only once. It holds no keys or funds, and depends only on the node and one file. Start with
 * {@link io.unidatum.exchange.decoin.gate.DecoinGate}.
 */
package io.unidatum.exchange.decoin.gate;
