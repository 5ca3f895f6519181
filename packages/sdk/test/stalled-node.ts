import { once } from 'node:events'
import { createServer } from 'node:http'
import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import { recordOf } from '@bcos-ts/common/internal'
import { onTestFinished } from 'vitest'

function collectGarbage(): void {
  setFlagsFromString('--expose-gc')
  runInNewContext('gc()')
  setFlagsFromString('--no-expose-gc')
}

/** A node that sends at most the start of its answer. The garbage collector runs while the client waits. */
export async function startStalledNode(start = '') {
  const server = createServer((_, response) => {
    if (start !== '') response.write(start)
    const timer = setTimeout(collectGarbage, 50)
    response.on('close', () => clearTimeout(timer))
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => server.close().closeAllConnections())
  return { server, url: `http://127.0.0.1:${Number(recordOf(server.address())['port'])}` }
}
