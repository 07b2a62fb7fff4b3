/** The agents of this machine: how commands find them, and who may control them. */
package io.echofield.swarmkit.app.agents;
