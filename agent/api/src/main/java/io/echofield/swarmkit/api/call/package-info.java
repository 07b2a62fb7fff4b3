/** Checks calls against their signatures, and carries them over the loopback HTTP port. */
package io.echofield.swarmkit.api.call;
