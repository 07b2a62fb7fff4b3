/** Runs transfer tasks, over the transport and on carriers. */
package io.echofield.swarmkit.feature.transfer.tasks;
