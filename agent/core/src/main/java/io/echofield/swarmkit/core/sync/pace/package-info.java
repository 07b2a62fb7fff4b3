/** Rate limits and backoffs for sending on shared links. */
package io.echofield.swarmkit.core.sync.pace;
