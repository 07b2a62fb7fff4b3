/** The parameters and result texts of transfer tasks. */
package io.echofield.swarmkit.feature.transfer.model;
