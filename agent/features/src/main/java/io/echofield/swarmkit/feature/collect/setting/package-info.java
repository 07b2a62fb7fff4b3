/** The items of the setting {@code collect}. */
package io.echofield.swarmkit.feature.collect.setting;
