/** Declares settings, and parses their values. */
package io.echofield.swarmkit.setting;
