import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { connectAgent } from './connect-agent.ts'
import { followAgent } from './follow-agent.ts'
import { filesOf } from './settings.ts'

it('waits for an agent that is slow to start or drops a connection, and not for one that has ended', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'bcos-ts-'))
  const { control, settings } = filesOf(folder)
  const agent = spawn(process.execPath, ['-e', 'console.log(); process.stdin.resume()', settings])
  await once(agent.stdout, 'data')
  let requests = 0
  const server = createServer((_, response) =>
    requests++ % 2 === 0 ? response.destroy() : response.end('{"result":{"phase":"member"}}'),
  )
  onTestFinished(() => {
    agent.kill()
    server.close().closeAllConnections()
    rmSync(folder, { recursive: true })
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  mkdirSync(join(folder, 'agent'))
  writeFileSync(join(folder, 'agent', 'agent.pid'), `${agent.pid}\n`)

  const following = followAgent(folder, () => true)
  const { port } = server.address() as AddressInfo
  writeFileSync(control, JSON.stringify({ port, token: '00' }))
  expect(await following).toEqual({ phase: 'member' })

  await expect(connectAgent(folder).leave()).rejects.toThrow('may have taken effect')

  rmSync(control)
  agent.kill()
  await expect(followAgent(folder, () => true)).rejects.toMatchObject({ code: 'ALLIANCE_NO_AGENT' })
})
