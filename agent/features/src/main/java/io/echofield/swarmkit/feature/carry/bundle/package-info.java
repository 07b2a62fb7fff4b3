/**
 * The ledger's entries in bundle files, and the media on which people carry them from node to node.
 */
package io.echofield.swarmkit.feature.carry.bundle;
