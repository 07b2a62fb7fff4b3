/** Exchange of entries over files and USB drives that people carry from node to node. */
package io.echofield.swarmkit.feature.carry;
