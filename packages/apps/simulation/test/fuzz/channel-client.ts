import { silentLogger, systemClock, systemRandom, systemTimers } from '@bcos-ts/common'
import { ChannelType, encodeChannelFrame } from '@bcos-ts/protocol/channel'
import type { NodeService } from '@bcos-ts/protocol/ports'
import type { JsonRpc } from '@bcos-ts/rpc'
import {
  ChannelServer,
  type ClientConnection,
  type ClientHandler,
} from '@bcos-ts/rpc/internal/channel'

const TYPES = Object.values(ChannelType)

/** Sends inputs to a Channel server, each as a frame of a client of its own. Its length decides on the type. */
export async function channelReader(
  node: NodeService,
  rpc: JsonRpc,
): Promise<(data: Uint8Array) => void> {
  let welcome: ((connection: ClientConnection) => void) | undefined
  const listener = {
    listen: async (onClient: (connection: ClientConnection) => void) => void (welcome = onClient),
    close: async () => {},
  }
  const server = new ChannelServer(
    { listeners: [listener] },
    {
      rpc,
      node,
      clock: systemClock,
      timers: { ...systemTimers, after: () => () => {} },
      random: systemRandom,
      logger: silentLogger,
    },
  )
  await server.start()
  return (data) => {
    let handler: ClientHandler | undefined
    welcome?.({
      remote: 'client:1',
      sdkKey: undefined,
      open: (given) => (handler = given),
      write: (_bytes, onWritten) => onWritten(),
      close: () => {},
    })
    const type = TYPES[data.length % TYPES.length] ?? ChannelType.rpc
    handler?.onData(encodeChannelFrame({ type, seq: '0'.repeat(32), result: 0, data }))
    handler?.onClose('the input has been read')
  }
}
