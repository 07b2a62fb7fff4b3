/** Counts each link's traffic per day and month, and slows down a link whose budget runs out. */
package io.echofield.swarmkit.feature.traffic;
