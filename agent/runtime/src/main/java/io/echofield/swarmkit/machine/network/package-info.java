/** Network interfaces, addresses and ports. */
package io.echofield.swarmkit.machine.network;
