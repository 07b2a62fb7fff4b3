/** Sends messages to people, and keeps those that cannot leave yet. */
package io.echofield.swarmkit.app.notices;
