/**
 * The console of bank-a with its service, and bank-b as the other party. Both have an account in the public asset usd.
 * @module
 */
import { randomUUID } from 'node:crypto'
import { join } from 'node:path'
import { GROUP, startMembers } from '@bcos-ts/fixtures/service/members'
import { logIn, send } from '@bcos-ts/fixtures/web/console'
import type { ServiceClient } from '@bcos-ts/service/internal'
import { startWebConsole } from '../src/index.ts'
import type { WebConsole, WebConsoleInit } from '../src/server/web-console.ts'

type Headers = Readonly<Record<string, string>>

export interface MemberConsole {
  readonly dataFolder: string
  readonly passwordFile: string
  readonly other: ServiceClient
  readonly web: WebConsole
  /** The session of the printed link. */
  readonly link: Headers
  /** A path without a slash at its start is one of the group. */
  readonly ask: (
    who: Headers,
    path: string,
    request?: unknown,
  ) => Promise<{ status: number; body: ReturnType<typeof JSON.parse> }>
  readonly restart: (init?: Partial<WebConsoleInit>, meanwhile?: () => unknown) => Promise<void>
  readonly stop: () => Promise<void>
}

export const bearer = (token: string): Headers => ({ authorization: `Bearer ${token}` })

export async function startMemberConsole(): Promise<MemberConsole> {
  const members = await startMembers(['bank-a', 'bank-b'])
  const service = members.initOf('bank-a')
  const dataFolder = join(service.folder, 'web-console')
  const start = (init?: Partial<WebConsoleInit>) =>
    startWebConsole({ nodeUrl: members.nodeUrl, dataFolder, service: () => service, ...init })
  const web = await start()
  const test = {
    dataFolder,
    passwordFile: join(service.folder, 'users'),
    other: members.open('bank-b'),
    web,
    link: { cookie: await logIn(web) },
    ask: async (who: Headers, path: string, request?: unknown) => {
      const full = path.startsWith('/') ? path : `/api/v1/groups/${GROUP}/${path}`
      const { status, body } = await send(test.web.port, full, {
        headers: { 'idempotency-key': randomUUID(), ...who },
        ...(request !== undefined && { body: JSON.stringify(request) }),
      })
      return { status, body: JSON.parse(body) }
    },
    restart: async (init?: Partial<WebConsoleInit>, meanwhile?: () => unknown) => {
      await test.web.stop()
      await meanwhile?.()
      test.web = await start(init)
      test.link = { cookie: await logIn(test.web) }
    },
    stop: async () => {
      await test.web.stop()
      await members.stop()
    },
  }
  await test.other.call('openAccount', { group: GROUP, name: 'main' }, { key: 'open' })
  await test.ask(test.link, 'assets', { name: 'usd', decimals: 2, isPublic: true })
  await test.ask(test.link, 'issues', { asset: 'usd', amount: '1000000' })
  return test
}
