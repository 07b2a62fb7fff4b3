/** Sends alerts and other notices, and queues those not delivered yet. */
package io.echofield.swarmkit.feature.alerts;
