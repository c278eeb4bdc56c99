/**
 * Logs that the releases wrote, and the test that this build replays them to the same hashes. They are the only oracle
 * for the rules below encoding version 13. Start reading at {@link io.unidatum.exchange.engine.pinned.PinnedLog}.
 */
package io.unidatum.exchange.engine.pinned;
