import { expect, it } from 'vitest'
import { choosePorts, USUAL_PORTS } from './choose-ports.ts'

it.for(['127.0.0.1', '192.0.2.1'])('finds free ports for the host %s', async (host) => {
  const { p2p, rpc } = await choosePorts(host)
  expect(p2p - USUAL_PORTS.p2p).toBe(rpc - USUAL_PORTS.rpc)
})
