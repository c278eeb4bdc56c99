/**
 * What keeps two sites from being the exchange at once: the first runs by a
 * {@link io.unidatum.exchange.runtime.site.SiteLease}, which a witness at a third place and the second site's standbys
 * grant until the second takes over.
 */
package io.unidatum.exchange.runtime.site;
