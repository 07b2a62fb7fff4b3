/** Logs, reports and the stored output of tasks. */
package io.echofield.swarmkit.feature.transfer.output;
