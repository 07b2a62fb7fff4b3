package io.echofield.swarmkit.link;

/**
 * The settings and channel load that a radio reports.
 *
 * @param device board and firmware
 * @param air region, preset, frequency, channel and key fingerprint; equal on all machines that can
 *     reach each other
 * @param channelIndex index of the channel in the radio's channel list
 * @param removal the command that removes the channel; empty if the link did not add it
 * @param busyPercent share of the last minute in which any radio was transmitting
 * @param sentPercent share of the last hour in which this radio was transmitting, including relayed
 *     packets
 * @param allowedPercent hourly duty cycle limit of the radio's region
 * @param sharePercent share of the channel that this node currently uses
 * @param framesPerHour number of full frames per hour that fit into this node's share
 * @param skippedBytes bytes of log text and noise read from the port since the link was created
 * @param brokenReports number of truncated or damaged messages from the radio since the link was
 *     created
 */
public record RadioState(
    String device,
    String air,
    int channelIndex,
    String removal,
    double busyPercent,
    double sentPercent,
    double allowedPercent,
    double sharePercent,
    double framesPerHour,
    long skippedBytes,
    long brokenReports) {}
