import { once } from 'node:events'
import { connect, createServer, type Socket } from 'node:net'
import { reservePorts } from '@bcos-ts/testing/servers'
import { HOST } from './cluster.ts'

/** The network between a client and a server. While it is cut, it drops everything and closes nothing. */
export interface Cable {
  readonly port: number
  cut(): void
  /** Cuts the network when a client next sends this text, which the server then does not get. Resolves then. */
  cutAt(text: string): Promise<void>
  /** Connections that have lost bytes stay silent. */
  mend(): void
  /** Closes the next connection that sends this text, after the server has answered. Resolves then. */
  loseAnswerTo(text: string): Promise<void>
  /** Stops reading from the next connection that sends this text, as a full network does. Resolves then. */
  stallAt(text: string): Promise<void>
  close(): void
}

export async function layCable(to: { readonly port: number }): Promise<Cable> {
  const port = await reservePorts(1)
  const sockets = new Set<Socket>()
  let isCut = false
  let wanted: { readonly text: string; readonly resolve: () => void } | undefined
  let stall: typeof wanted
  let cutting: typeof wanted
  const proxy = createServer({ noDelay: true }, (client) => {
    const server = connect({ port: to.port, host: HOST, noDelay: true })
    let isSilent = false
    let onAnswer: (() => void) | undefined
    client.on('data', (data) => {
      if (stall !== undefined && data.includes(stall.text)) {
        client.pause()
        stall.resolve()
        stall = undefined
      }
      if (cutting !== undefined && data.includes(cutting.text)) {
        isCut = true
        cutting.resolve()
        cutting = undefined
      }
      if (wanted !== undefined && data.includes(wanted.text))
        [onAnswer, wanted] = [wanted.resolve, undefined]
      if (!(isSilent ||= isCut)) server.write(data)
    })
    server.on('data', (data) => {
      if (onAnswer === undefined) return void ((isSilent ||= isCut) || client.write(data))
      client.destroy()
      onAnswer()
    })
    for (const [one, other] of [
      [client, server],
      [server, client],
    ] as const) {
      sockets.add(one)
      one.on('error', () => {}).on('close', () => void (isCut || isSilent || other.destroy()))
    }
  }).listen(port, HOST)
  await once(proxy, 'listening')
  return {
    port,
    cut: () => void (isCut = true),
    cutAt: (text) => new Promise((resolve) => void (cutting = { text, resolve })),
    mend: () => void (isCut = false),
    loseAnswerTo: (text) => new Promise((resolve) => void (wanted = { text, resolve })),
    stallAt: (text) => new Promise((resolve) => void (stall = { text, resolve })),
    close: () => {
      for (const socket of sockets) socket.destroy()
      proxy.close()
    },
  }
}
