/**
 * Decides which finished tasks a swarm deletes, and archives them. The core applies the resulting
 * retention floors.
 */
package io.echofield.swarmkit.feature.retention;
