/** Finds the files in a folder, packs them into pieces, and deletes them after their receipt. */
package io.echofield.swarmkit.feature.collect.files.station;
