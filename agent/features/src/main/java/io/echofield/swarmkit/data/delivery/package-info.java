/**
 * The exchange of report, offer and receipt by which the data of a source reaches the base, over
 * links and by carriers. This package has what both ends share.
 */
package io.echofield.swarmkit.data.delivery;
