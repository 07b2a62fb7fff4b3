/** Exchange of entries over files and USB sticks that people carry from node to node. */
package io.echofield.swarmkit.feature.carry;
