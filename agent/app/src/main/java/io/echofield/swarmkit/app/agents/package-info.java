/** The agents of this machine: how commands find them, and who may command them. */
package io.echofield.swarmkit.app.agents;
