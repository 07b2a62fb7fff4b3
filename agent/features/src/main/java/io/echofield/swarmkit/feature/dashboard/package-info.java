/** The web page: its files, its documents, its news, and who may read them. */
package io.echofield.swarmkit.feature.dashboard;
