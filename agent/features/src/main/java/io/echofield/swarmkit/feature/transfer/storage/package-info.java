/** The spool, the record of stored puts, and the folders that the owner has accepted. */
package io.echofield.swarmkit.feature.transfer.storage;
