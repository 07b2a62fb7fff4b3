/**
 * Runs actions that need root privileges on behalf of the unprivileged service.
 *
 * <p>The agent ({@code RootActions}) names an action of the configuration and its values, no
 * program and no path. A second, short-lived process ({@code RootProcess}) compares them with the
 * file that only root can change, counts the call and runs the action. It trusts nothing that the
 * agent says or stores, because the agent listens on networks and may be compromised.
 */
package io.echofield.swarmkit.app.root;
