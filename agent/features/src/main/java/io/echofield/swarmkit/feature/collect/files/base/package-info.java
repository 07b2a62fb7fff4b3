/** Verifies pieces and stores their files, within each station's quota. */
package io.echofield.swarmkit.feature.collect.files.base;
