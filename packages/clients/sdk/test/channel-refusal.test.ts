import { once } from 'node:events'
import { type AddressInfo, createServer } from 'node:net'
import { describe, expect, it } from 'vitest'
import { channelTransport } from '../src/channel.ts'
import { atEnd, setup } from './support.ts'
import { credentialsOf } from './test-node.ts'

type Credentials = ReturnType<typeof credentialsOf>

/** The message with which a connection fails. */
async function failureOf(port: number, credentials: Credentials): Promise<string> {
  const transport = channelTransport({ host: '127.0.0.1', port, ...credentials })
  atEnd(() => transport.close())
  const error: unknown = await transport.request('getClientVersion', []).catch((cause) => cause)
  expect(error).toMatchObject({ code: 'SDK_NO_CONNECTION', details: { wasSent: false } })
  return error instanceof Error ? error.message : ''
}

describe('a connection that does not come about says why, and what to do', () => {
  it('with certificates that the node does not take', async () => {
    const { node } = await setup('http')
    const agency = await failureOf(node.channelPort, credentialsOf('sdk of another agency'))
    expect(agency).toContain(
      'the node refused the certificate of this client: it was issued by otherAgency, and that of the node by agency; use ca.crt, sdk.crt and sdk.key of the same chain and agency',
    )
    expect(agency).not.toContain('is the node running')
    const chain = await failureOf(node.channelPort, credentialsOf('sdk of another chain'))
    expect(chain).toMatch(/refused the certificate.*of the same chain and agency as the node/)
  })

  it('with an authority that did not sign for the node', async () => {
    const { node } = await setup('http')
    const { ca } = credentialsOf('sdk of another chain')
    const message = await failureOf(node.channelPort, { ...credentialsOf('sdk'), ca })
    expect(message).toContain('does not lead to the authority that was given')
  })

  it('with a key that is not that of the certificate', async () => {
    const { node } = await setup('http')
    const { key } = credentialsOf('sdk of another agency')
    const message = await failureOf(node.channelPort, { ...credentialsOf('sdk'), key })
    expect(message).toMatch(/cannot be used: .*; are they sdk.crt and sdk.key of one folder\?$/)
  })

  it('at a port of something else, or of nothing', async () => {
    const { node } = await setup('http')
    const http = Number(new URL(node.httpUrl).port)
    const sdk = credentialsOf('sdk')
    expect(await failureOf(http, sdk)).toMatch(/closed the connection.*; is the port the channel_/)
    const silent = createServer((socket) => socket.destroy()).listen(0, '127.0.0.1')
    await once(silent, 'listening')
    // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- a server over TCP has a port
    const { port } = silent.address() as AddressInfo
    expect(await failureOf(port, sdk)).toContain('is the port the channel_listen_port')
    silent.close()
    await once(silent, 'close')
    expect(await failureOf(port, sdk)).toMatch(/ECONNREFUSED.*; is the node running\?$/)
  })
})
