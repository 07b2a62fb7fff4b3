/** When to speak on a link that others use too. */
package io.echofield.swarmkit.core.sync.pace;
