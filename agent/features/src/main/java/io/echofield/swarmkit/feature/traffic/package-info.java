/** Counts what each link moves by days and months, and slows down a link whose budget runs out. */
package io.echofield.swarmkit.feature.traffic;
