/**
 * The services of several members on one development chain. A list in memory stands for their agents, so the group is open and has
 * no documents. `packages/e2e/test/service.test.ts` has real agents.
 * @module
 */
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { type DevNode, startDevNode } from '@bcos-ts/node'
import { Client, httpTransport } from '@bcos-ts/sdk'
import type { Actor, NamedMember, ServiceInit } from '../src/index.ts'
import { LOCAL_ACTOR, ServiceClient, ServiceGateway } from '../src/internal.ts'

export const GROUP = 'business'
export const SECOND_GROUP = 'trade'

const GROUPS = [GROUP, SECOND_GROUP].map((name, at) => ({ number: at + 1, name, mayWrite: true }))

export interface Members {
  readonly nodeUrl: string
  readonly client: Client
  /** What the agents say: the accounts of each member, by their bare addresses. */
  readonly accounts: ReadonlyMap<string, Map<string, NamedMember['accounts'][number]>>
  /** The members that are in the second group. */
  readonly inSecondGroup: Set<string>
  initOf(name: string): ServiceInit
  /** Starts a service of the member on this thread. Close its gateway to stop it. */
  open(
    name: string,
    options?: {
      readonly actor?: Actor
      readonly parts?: ServiceInit['parts']
      readonly backUp?: ServiceInit['host']['backUp']
    },
  ): ServiceClient
  stop(): Promise<void>
}

export async function startMembers(
  names: readonly string[],
  {
    isGuomi = false,
    refusesUndoneWrites = true,
    hasCppMembers = false,
    second = [] as readonly string[],
  } = {},
): Promise<Members> {
  const groupCount = second.length > 0 ? 2 : 1
  const options = { isGuomi, refusesUndoneWrites, hasCppMembers, groupCount }
  const node = await startDevNode({ hasHiddenSettlement: true, ...options })
  return membersAt(node, mkdtempSync(join(tmpdir(), 'service-')), names, second)
}

/** The same on a running node. `stop` stops it, and removes `parent`, which has the folders of the members. */
export function membersAt(
  node: Pick<DevNode, 'url' | 'stop'>,
  parent: string,
  names: readonly string[],
  second: readonly string[],
): Members {
  const inSecondGroup = new Set(second)
  const client = new Client({ transport: httpTransport({ url: node.url }) })
  const accounts = new Map(
    names.map((name) => [name, new Map<string, NamedMember['accounts'][number]>()]),
  )
  const gateways: ServiceGateway[] = []
  const initOf: Members['initOf'] = (self) => {
    const folder = join(parent, self, 'alliance')
    mkdirSync(folder, { recursive: true })
    return {
      folder,
      nodeUrl: node.url,
      nodeFolder: folder,
      host: {
        members: async () =>
          Array.from(accounts, ([name, own], at) => ({
            name,
            displayName: name.toUpperCase(),
            isSelf: name === self,
            isFormer: false,
            accounts: [{ address: `0x${String(at + 1).repeat(40)}` }, ...own.values()],
          })),
        groups: async () => GROUPS.slice(0, inSecondGroup.has(self) ? 2 : 1),
        register: async ({ account, group, label }) => {
          if (label !== undefined)
            accounts.get(self)?.set(group === 1 ? account : `${account} ${group}`, {
              address: `0x${account}`,
              group,
              label,
            })
          return {}
        },
        backUp: async () => [],
        keepKey: async () => {},
      },
    }
  }
  return {
    nodeUrl: node.url,
    client,
    accounts,
    inSecondGroup,
    initOf,
    open: (name, { actor = LOCAL_ACTOR, parts = {}, backUp } = {}) => {
      const init = initOf(name)
      const host = { ...init.host, ...(backUp && { backUp }) }
      const gateway = new ServiceGateway({ ...init, host, parts }, { hasThread: false })
      gateways.push(gateway)
      return new ServiceClient(gateway, actor)
    },
    stop: async () => {
      await Promise.all([client, ...gateways].map((one) => one.close()))
      await node.stop()
      rmSync(parent, { recursive: true })
    },
  }
}
