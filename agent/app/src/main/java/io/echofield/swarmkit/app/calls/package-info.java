/** The API calls that the agent answers itself, because they outlive a node or change it. */
package io.echofield.swarmkit.app.calls;
