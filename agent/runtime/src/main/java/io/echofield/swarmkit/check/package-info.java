/**
 * The port for health checks. To add one, implement {@link
 * io.echofield.swarmkit.check.HealthCheck}.
 */
package io.echofield.swarmkit.check;
