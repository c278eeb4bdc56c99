/** Tests of the deployment files: the Compose file, the load balancer, the restore scripts, alerts and dashboards. */
package io.unidatum.exchange.system.deploy;
