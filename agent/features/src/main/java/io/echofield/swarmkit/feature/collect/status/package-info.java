/** Shows sources in problems, readings, metrics, the log and {@code file list}. */
package io.echofield.swarmkit.feature.collect.status;
