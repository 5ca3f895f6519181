import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { ask, LOAD, type OtherChain, until } from './load.ts'
import { NODES, portOf, type Programs, URLS } from './programs.ts'

/** The pool holds the whole load and checks a transaction once. Blocks wait as long as those of 2.x. */
const SETTINGS = {
  size: 2 * LOAD.window,
  cache_size: 10 * LOAD.window,
  recheck: false,
  max_request_batch_size: LOAD.batch,
  timeout_commit: '500ms',
  log_level: 'error',
  pex: false,
}

/** Four validators of CometBFT 0.38 with its built-in key-value store, which has neither signatures nor an EVM. */
export async function startCometBft(
  programs: Programs,
  settings: object = {},
): Promise<OtherChain> {
  programs.run('testnet --home home --v 4 --o . --populate-persistent-peers=false')
  const peers = NODES.map(
    (node) => `${programs.run(`show-node-id --home node${node}`)}@127.0.0.1:${portOf('p2p', node)}`,
  )
  for (const node of NODES) {
    const file = join(programs.folder, `node${node}`, 'config', 'config.toml')
    let text = readFileSync(file, 'utf8')
    for (const [key, value] of Object.entries({ ...SETTINGS, ...settings }))
      text = text.replace(new RegExp(`^${key} = .*`, 'm'), `${key} = ${JSON.stringify(value)}`)
    writeFileSync(file, text)
    programs.start(
      `start --home node${node} --proxy_app kvstore --p2p.persistent_peers ${peers.toSpliced(node, 1).join()}`,
      `--p2p.laddr tcp://127.0.0.1:${portOf('p2p', node)} --rpc.laddr tcp://127.0.0.1:${portOf('rpc', node)}`,
    )
  }
  for (const url of URLS)
    await until('a block of CometBFT', () => ask(url, 'header', { height: '2' }))
  return {
    urls: URLS,
    method: 'broadcast_tx_async',
    paramsOf: (index) => ({ tx: btoa(`user${index % 1000}=${index}`) }),
    committed: async () => {
      const { response } = await ask<{ response: { data: string } }>(URLS[0]!, 'abci_info', {})
      return Number(JSON.parse(response.data).size)
    },
  }
}
