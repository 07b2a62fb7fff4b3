/** Reads the texts that operators share, and puts them over the settings of one machine. */
package io.echofield.swarmkit.app.settings.shared;
