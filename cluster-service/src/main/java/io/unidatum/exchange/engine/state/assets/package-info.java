/** The assets and their descriptions. Start with {@code AssetRegistry}. */
package io.unidatum.exchange.engine.state.assets;
