/** The dashboard: its static files, JSON documents, event stream and access control. */
package io.echofield.swarmkit.feature.dashboard;
