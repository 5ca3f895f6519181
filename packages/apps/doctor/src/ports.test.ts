import { once } from 'node:events'
import { createServer } from 'node:net'
import { parseNodeConfig } from '@bcos-ts/node/internal'
import { expect, it, onTestFinished } from 'vitest'
import { checkManagement, checkPorts } from './ports.ts'

const configOf = (rpc: string) =>
  parseNodeConfig(`[compatibility]\nsupported_version=2.9.0\n[rpc]\n${rpc}`, 'config.ini')

it('wants the ports of a running node taken, and those of a stopped one free', async () => {
  const server = createServer().listen(0, '127.0.0.1')
  onTestFinished(() => void server.close())
  await once(server, 'listening')
  const taken = { host: '127.0.0.1', port: Number(Object(server.address()).port) }
  const free = { ...taken, port: 0 }
  const given = configOf('')
  const rpc = { ...given.rpc, channel: free, http: free }
  const config = { ...given, rpc, p2p: { ...given.p2p, listen: taken } }
  const [stopped, running] = [
    await checkPorts({ config }, false),
    await checkPorts({ config }, true),
  ]
  expect(stopped.map(({ state }) => state)).toEqual(['wrong', 'ok', 'ok'])
  expect(running.map(({ state }) => state)).toEqual(['ok', 'wrong', 'wrong'])
  expect(stopped[0]?.check).toContain(String(taken.port))
})

it.each([
  ['management=token', 'ok'],
  ['disable_dynamic_group=true', 'ok'],
  ['management=open\ndisable_dynamic_group=false', 'warning'],
])('judges who may manage groups with %j: %s', (setting, state) => {
  expect(checkManagement({ config: configOf(setting) }).state).toBe(state)
})
