/** Decides which finished tasks a swarm forgets, and archives them. The core follows floors. */
package io.echofield.swarmkit.feature.retention;
