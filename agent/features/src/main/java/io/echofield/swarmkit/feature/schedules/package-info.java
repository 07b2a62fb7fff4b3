/** Runs actions at set times, without any link, and reports their last and next runs. */
package io.echofield.swarmkit.feature.schedules;
