/** Generates the manual page and shell completions from the command tree. */
package io.echofield.swarmkit.tools.manual;
