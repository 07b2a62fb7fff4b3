/** Decides which node runs an any-node task: claims and leases. */
package io.echofield.swarmkit.core.node.claim;
