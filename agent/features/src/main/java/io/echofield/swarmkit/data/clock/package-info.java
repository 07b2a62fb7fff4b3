/** The clocks that date recorded data, and the corrections of a clock that was wrong. */
package io.echofield.swarmkit.data.clock;
