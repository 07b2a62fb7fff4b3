/** Answers the calls that create, join, change and leave a swarm. */
package io.echofield.swarmkit.app.membership.calls;
