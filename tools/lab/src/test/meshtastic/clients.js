// Connects the makers' client to two radios, gives both a channel, and sends a packet from the
// first to the second. Prints what the clients understood, as one line of JSON.
// usage: node clients.js PORT PORT
import { once } from 'node:events'
import { connect } from 'node:net'
import { Readable, Writable } from 'node:stream'
import { MeshDevice, Protobuf, Types, Utils } from '@meshtastic/core'

const CHANNEL = 1
const ERRORS_ONLY = 5
const { Channel, Config, Mesh, Portnums } = Protobuf

const next = (event, wanted = () => true) =>
  new Promise((resolve) => event.subscribe((value) => wanted(value) && resolve(value)))

async function open(port) {
  const socket = connect(Number(port), '127.0.0.1')
  await once(socket, 'connect')
  const framing = Utils.toDeviceStream()
  framing.readable.pipeTo(Writable.toWeb(socket))
  const fromDevice = Readable.toWeb(socket).pipeThrough(Utils.fromDeviceStream())
  const device = new MeshDevice({ toDevice: framing.writable, fromDevice })
  device.log.settings.minLevel = ERRORS_ONLY
  const { events } = device
  const found = Promise.all([
    next(events.onMyNodeInfo),
    next(events.onDeviceMetadataPacket),
    next(events.onConfigPacket, (config) => config.payloadVariant.case === 'lora'),
    next(events.onChannelPacket, (channel) => channel.index === CHANNEL),
    next(events.onDeviceStatus, (status) => status === Types.DeviceStatusEnum.DeviceConfigured),
  ])
  device.configure()
  const [own, metadata, config, channel] = await found
  const lora = config.payloadVariant.value
  const understood = {
    node: own.myNodeNum,
    firmware: metadata.data.firmwareVersion,
    hardware: Mesh.HardwareModel[metadata.data.hwModel],
    region: Config.Config_LoRaConfig_RegionCode[lora.region],
    preset: Config.Config_LoRaConfig_ModemPreset[lora.modemPreset],
    mayTransmit: lora.txEnabled,
    channelBefore: Channel.Channel_Role[channel.role],
  }
  channel.role = Channel.Channel_Role.SECONDARY
  Object.assign(channel.settings, { name: 'opinion', psk: new Uint8Array(32).fill(7) })
  await device.setChannel(channel)
  return { device, understood }
}

const [sender, receiver] = await Promise.all(process.argv.slice(2).map(open))
const { events } = receiver.device
const arrived = next(events.onPrivatePacket)
const report = next(events.onTelemetryPacket, ({ data }) => data.variant.case === 'deviceMetrics')
const payload = new TextEncoder().encode('check the pump')
// The promise would wait for an acknowledgement, which this packet does not ask for.
sender.device.sendPacket(payload, Portnums.PortNum.PRIVATE_APP, 'broadcast', CHANNEL, false, false)
const { from, channel, data } = await arrived
const packet = { from, channel, text: new TextDecoder().decode(data) }
const sentPercent = (await report).data.variant.value.airUtilTx
const result = { sender: sender.understood, receiver: receiver.understood, packet, sentPercent }
process.stdout.write(JSON.stringify(result) + '\n', () => process.exit())
