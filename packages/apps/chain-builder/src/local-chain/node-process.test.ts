import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { NodeProcess, startNodes } from './node-process.ts'

const TAKEN = 'cannot listen on 127.0.0.1:8545: another process holds the port (RPC_LISTEN_FAILED)'

it.each([
  [
    `console.error('error: ${TAKEN}\\nadd --verbose for details')`,
    `node0 has ended: ${TAKEN}; see`,
  ],
  ['', 'node0 has ended; see'],
])('says why a node has ended, and not why it ended earlier: %s', async (program, said) => {
  const folder = mkdtempSync(join(tmpdir(), 'node-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const command = join(folder, 'node.mjs')
  writeFileSync(command, program)
  writeFileSync(join(folder, 'nohup.out'), 'error: of last week\n')
  const node = new NodeProcess({ name: 'node0', folder, rpcPort: 0, command })
  node.peerCount = () => Promise.resolve(undefined)
  await expect(startNodes([node])).rejects.toMatchObject({
    code: 'CLI_NODE_ENDED',
    message: `${said} ${join(folder, 'nohup.out')}`,
  })
})
