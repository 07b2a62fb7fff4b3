/**
 * Connects vans and USB drives to the node: the module, its calls and ports, and the link of an
 * inbox.
 */
package io.echofield.swarmkit.feature.carry;
