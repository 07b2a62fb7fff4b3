/** Reads the section {@code remediation}: actions, rules and their limits. */
package io.echofield.swarmkit.app.settings.rules;
