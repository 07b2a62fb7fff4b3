/**
 * Reads the section {@code health.checks}: limits of built-in checks, and checks that users name.
 */
package io.echofield.swarmkit.app.settings.checks;
