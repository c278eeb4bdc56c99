/**
 * Logs that the releases wrote, and the test that this build replays them to the same hashes. They guard the rules
 * below encoding version 13, which the reference model does not know. Start reading at {@code PinnedLog}.
 */
package io.unidatum.exchange.engine.pinned;
