/**
 * Explains a configuration to users: describes its rules in sentences, and reports what this
 * machine lacks to run it.
 */
package io.echofield.swarmkit.app.settings.explain;
