/**
 * Prevents two sites from being active at once. The first site runs under a
 * {@link io.unidatum.exchange.runtime.site.SiteLease}, which a witness at a third location and the second site's
 * standbys grant until the second takes over.
 *
 * <p>A lease names a site and an epoch. The epoch starts at 1 and rises with each take-over, so a site that was revoked
 * can run again only by taking over in its turn. Grantors and holders both record a revocation on disk, and a grantor
 * that has lost its record grants nothing until it is enrolled again.
 */
package io.unidatum.exchange.runtime.site;
