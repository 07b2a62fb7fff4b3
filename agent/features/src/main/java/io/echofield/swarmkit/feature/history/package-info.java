/**
 * The health history of this node and its peers, stored in size-limited files and exchanged between
 * nodes.
 */
package io.echofield.swarmkit.feature.history;
