/** Finds the problems of this node and its peers in a snapshot, as data. */
package io.echofield.swarmkit.api.problem;
