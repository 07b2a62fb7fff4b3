/**
 * Reads the configurations that operators share, and applies them on top of one machine's settings.
 */
package io.echofield.swarmkit.app.settings.shared;
