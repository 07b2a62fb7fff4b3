/** Switches encryption on when all members can read it, and shows what stays readable. */
package io.echofield.swarmkit.feature.encryption;
