/** The table of settings, and values with their origins. */
package io.echofield.swarmkit.app.settings.value;
