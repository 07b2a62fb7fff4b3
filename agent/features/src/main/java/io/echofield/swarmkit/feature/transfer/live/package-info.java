/** The live output of running scripts. */
package io.echofield.swarmkit.feature.transfer.live;
