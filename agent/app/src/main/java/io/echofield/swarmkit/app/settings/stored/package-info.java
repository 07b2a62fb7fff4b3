/** The settings that commands store in the data folder. */
package io.echofield.swarmkit.app.settings.stored;
