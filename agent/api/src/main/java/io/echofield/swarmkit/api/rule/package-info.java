/** Explains why a rule fires or waits. */
package io.echofield.swarmkit.api.rule;
