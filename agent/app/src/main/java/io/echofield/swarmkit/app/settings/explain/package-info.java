/**
 * Explains a configuration to people: its rules in sentences, and what this machine lacks for it.
 */
package io.echofield.swarmkit.app.settings.explain;
