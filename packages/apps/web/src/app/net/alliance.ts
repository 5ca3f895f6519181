import type { AllianceControl } from '@bcos-ts/alliance'
import { callServer } from './server.ts'

interface Calls extends AllianceControl {
  /**
   * Lets a key of this browser write in a group, unless a member has set the key's right before. The result may name the member that the
   * key should accept as its owner.
   */
  registerKey(input: {
    readonly account: string
    readonly group: number
  }): Promise<{ readonly owner?: string }>
}

async function call(method: string, input: object = {}): Promise<unknown> {
  const { result } = await callServer<{ readonly result: unknown }>('alliance', { method, input })
  return result
}

/**
 * The agent of the organisation, through the server of the console, which passes the methods that have a `webRole`. Throws an
 * error with the reason of a refusal. As a proxy, it keeps the table of methods out of the pages.
 */
// oxlint-disable-next-line typescript/no-unsafe-type-assertion -- the proxy has every method
export const alliance: Calls = new Proxy({} as Calls, {
  get: (_, method: string) => (input?: object) => call(method, input),
})
