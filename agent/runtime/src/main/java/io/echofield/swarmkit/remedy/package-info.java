/**
 * The port for actions. To add one, implement {@link
 * io.echofield.swarmkit.remedy.RemediationHandler} and declare an {@link
 * io.echofield.swarmkit.remedy.Action} that uses it.
 */
package io.echofield.swarmkit.remedy;
