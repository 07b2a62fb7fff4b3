/** The API calls about transfers, and their answers. */
package io.echofield.swarmkit.feature.transfer.answers;
