/** Checks {@code schedules} against the actions and limits of a machine. */
package io.echofield.swarmkit.app.settings.schedules;
