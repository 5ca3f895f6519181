import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { folderOf } from '@bcos-ts/fixtures/packages'
import { recoverEachSignatureOnce } from '@bcos-ts/fixtures/sdk/known-signers'
import { SHIPPED } from '@bcos-ts/service/internal'
import { compileContract, INCLUDED_FOLDER, sourcesOfFile } from '@bcos-ts/solidity'
import { whyNoDatabaseServer } from '@bcos-ts/testing/servers'
import { afterAll, describe, expect, it } from 'vitest'
import { runPlan } from './bank/bank.ts'
import {
  type AbiItem,
  nameOf,
  NATIVE_CONTRACTS,
  relayAbiOf,
  writingFunctions,
} from './bank/calls.ts'
import { CALLED_IN_SEED, namesIn, NOT_CALLED } from './bank/coverage.ts'
import { planOf } from './bank/generate.ts'
import { withoutOwnership } from './bank/key-plan.ts'
import type { Plan, Step } from './bank/plan.ts'
import { Servers } from './bank/servers.ts'
import { shrink } from './bank/shrink.ts'

recoverEachSignatureOnce()

const servers = new Servers()
afterAll(() => servers.stop())

/** The counts show that a seed still does what it was chosen for. After a change of the generator, choose again. */
async function expectNoFault(seed: number, happenings: readonly string[]): Promise<void> {
  const { findings, counts } = await runPlan(planOf(seed), servers)
  expect(findings, `pnpm --filter @bcos-ts/e2e bank --seed ${seed}`).toEqual([])
  expect(happenings.filter((one) => (counts.get(one) ?? 0) === 0)).toEqual([])
  const isCalled = (name: string) =>
    counts.has(`call ${name}`) || counts.has(`refused call ${name}`)
  expect(namesIn(CALLED_IN_SEED[seed]).filter((name) => !isCalled(name))).toEqual([])
}

/** The contracts that users deploy, without examples, interfaces and the parts of `Messenger`. */
async function shippedContracts(): Promise<readonly (readonly [string, readonly AbiItem[]])[]> {
  const ofRelay = readdirSync(join(folderOf('relay'), 'artifacts'))
    .map((file) => file.replace('.json', ''))
    .filter((name) => !/^Messenger./.test(name))
  const sources = [
    ['HiddenVault', join(folderOf('privacy'), 'contracts')],
    ['HiddenRowSale', INCLUDED_FOLDER],
  ]
  const compiled = sources.map(async ([name = '', folder = '']) => {
    const source = await sourcesOfFile(join(folder, `${name}.sol`), folder)
    return [name, compileContract({ ...source, suite: 'standard' }).abi] as const
  })
  const ofService = Object.entries(SHIPPED)
    .filter(([key]) => key.endsWith(' abi'))
    .map(([key, abi]): [string, AbiItem[]] => [key.replace(' abi', ''), JSON.parse(abi)])
  return [
    ...ofService,
    ...ofRelay.map((name) => [name, relayAbiOf(name)] as const),
    ...(await Promise.all(compiled)),
  ]
}

describe('the bank', () => {
  it(
    'has a step or a reason for each function that changes the state',
    { tags: 'system' },
    async () => {
      const native = Object.entries(NATIVE_CONTRACTS).map(([name, { abi }]) => [name, abi] as const)
      const all = [...native, ...(await shippedContracts())].flatMap(([contract, abi]) =>
        writingFunctions(abi).map((signature) => `${contract}.${nameOf(signature)}`),
      )
      const listed = [...Object.values(CALLED_IN_SEED), ...Object.values(NOT_CALLED)].flatMap(
        (functions) => namesIn(functions),
      )
      expect(listed.toSorted()).toEqual([...new Set(all)].toSorted())
    },
  )

  it.each([
    [22, ['decision', 'flood']],
    [45, ['payment coin', 'payment wrapped']],
  ])('keeps every promise with seed %i', expectNoFault)

  it.each([
    [14, ['payment token', 'proof']],
    [34, ['payment hidden', 'hidden link']],
    [42, ['payment bridged', 'relay']],
    [2079, ['key freezeAccount', 'key freeze', 'key grantWrite', 'key insert']],
  ])('keeps every promise with seed %i', { tags: 'system' }, expectNoFault)

  it.each([
    [1, ['node restore', 'seat exchange', 'seat newKey', 'seat newAccount']],
    [8, ['heavy']],
    [11, ['switch ethereum']],
    // Its first node has the lanes of eight cores.
    [13, []],
    [49, ['node restart']],
    [
      1009,
      [
        'hidden issuer',
        'hidden sale',
        'hidden auditor',
        'hidden unlinked auditor',
        'hidden changed argument',
      ],
    ],
    [1021, ['hidden withdrawal', 'hidden swap', 'hidden release', 'hidden recovery']],
    [1026, ['document send', 'document erase', 'node restore', 'seat newKey']],
    [2151, ['key a payment by permit refused', 'key a payment by successor', 'key new root']],
    [
      2171,
      ['switch ownership', 'key retire', 'key a payment by delegation refused', 'key new root'],
    ],
    [3066, ['table written', 'table refused', 'table grant', 'table claimValue', 'seat witness']],
    [
      4004,
      [
        'service order',
        'service restore',
        'service repeat',
        'approval payment succeeded',
        'approval payment declined',
        'approval change of the rule succeeded',
        'approval loss of keys/service.secret',
        'approval loss of service/settings.json',
      ],
    ],
  ])('keeps every promise with the further seed %i', { tags: 'essential' }, expectNoFault)

  it('confirms an invoice once, and signs no theft as a vote', { tags: 'essential' }, async () => {
    const plan = planOf(4010)
    const steps = plan.steps.filter(({ kind }) => kind === 'invoices' || kind === 'agentVote')
    const features = { ...plan.features, hasBridge: false }
    const { findings, counts } = await runPlan({ ...plan, features, steps }, servers)
    expect(findings).toEqual([])
    expect(Object.fromEntries(counts)).toMatchObject({
      'invoice confirmed': 2,
      'invoice refused': 2,
      'agent vote': 1,
    })
  })

  it.for([6003, 6024])(
    'lets all sealers replace a stolen key: seed %i',
    { tags: 'long' },
    async (seed) => {
      const { findings, counts } = await runPlan(planOf(seed), servers)
      expect([findings, counts.get('governors')]).toEqual([[], 1])
    },
  )

  it('counts votes for seven days, also across their adoption', { tags: 'essential' }, async () => {
    const plan = planOf(6032)
    const steps = plan.steps.filter(({ kind }) => kind === 'timedVotes')
    const { findings, counts } = await runPlan({ ...plan, steps }, servers)
    expect([findings, counts.get('timed votes')]).toEqual([[], 1])
  })

  it(
    'keeps the supply beside a chain that is restored, halts, expires and changes its sealers',
    { tags: 'long' },
    async () => {
      const plan = planOf(5028)
      const steps = plan.steps.filter(({ kind }) => kind === 'partner')
      const { findings, counts } = await runPlan({ ...plan, steps }, servers)
      expect(findings).toEqual([])
      expect(Object.fromEntries(counts)).toMatchObject({
        'partner relay while halted': 1,
        'partner relay stopped': 1,
        'partner closing': 1,
        'partner refusal': 2,
        'partner sealers': 1,
        'partner new clients': 2,
        'call Messenger.settleRevoked': 2,
      })
    },
  )

  it('pays each row of a list once beside other commands', { tags: 'essential' }, async () => {
    // This seed has hidden assets and the national suite.
    const plan = planOf(4013)
    const steps = plan.steps.filter(
      (one) =>
        (one.kind === 'service' || one.kind === 'approval') &&
        /list|restore|auditor|frozen/i.test(one.act),
    )
    const { findings, counts } = await runPlan({ ...plan, steps }, servers)
    expect(findings).toEqual([])
    expect(Object.fromEntries(counts)).toMatchObject({
      'service hidden list former': 1,
      'service list renamed': 1,
      'service list renumbered': 1,
      'service list urgent': 1,
      'service hidden shortList': 1,
      'service hidden changedList': 1,
      'service frozen issuer': 1,
      'service new auditor': 1,
      'approval duplicate list': 1,
    })
  })

  it(
    'finds the faults of a group without the extension ownership',
    { tags: 'essential' },
    async () => {
      const { findings } = await runPlan(withoutOwnership(planOf(2163)), servers)
      expect(findings.map(({ fault }) => fault)).toEqual(
        expect.arrayContaining([
          'a payment by own key succeeds although the key is retired',
          'a payment by delegation succeeds although the key is retired',
          'a payment by successor is refused',
          'a replaced root key pays after another member has registered it',
        ]),
      )
    },
  )

  const noServer = whyNoDatabaseServer('postgres')
  it.skipIf(noServer !== undefined)(
    `keeps every promise when a standby takes over${noServer === undefined ? '' : ` (skipped: ${noServer})`}`,
    { tags: 'essential' },
    () => expectNoFault(84, ['node standby']),
  )

  it(
    'relays the messages behind one that needs too much work, although nodes pause the relay',
    { tags: 'essential' },
    async () => {
      const send = { kind: 'send', by: ['bob'], via: 'sdk' } as const
      const message = (to: 'puppet' | 'clone'): Step => ({
        ...send,
        group: 1,
        call: { do: 'message', to },
      })
      const steps: readonly Step[] = [
        {
          ...send,
          group: 2,
          call: { do: 'setHook', on: 'puppet', program: [{ op: 'tooMuchWork' }] },
        },
        message('puppet'),
        ...Array.from({ length: 8 }, () => message('clone')),
      ]
      expect((await runPlan({ ...planOf(42), steps }, servers)).findings).toEqual([])
    },
  )

  it(
    'finds a rule that is switched off, and shrinks its steps',
    { tags: 'essential' },
    async () => {
      const { features, steps } = planOf(12)
      const grant = { do: 'grant', right: 'operator', value: 'alice' } as const
      const send = { kind: 'send', group: 1, via: 'sdk' } as const
      const faulty: readonly Step[] = [
        {
          ...send,
          by: ['bob'],
          call: { do: 'setHook', on: 'puppet', program: [{ op: 'call', call: grant }] },
        },
        { ...send, by: ['member0'], call: { do: 'pay', asset: 'coin', to: 'puppet', amount: 1 } },
      ]

      const plan: Plan = {
        seed: 0,
        features: { ...features, isOlder: true, setting: 'refuse_indirect_administration=false' },
        steps: [steps[0]!, faulty[0]!, { kind: 'retry', group: 2 }, faulty[1]!],
      }
      const shows = async (one: Plan): Promise<boolean> =>
        (await runPlan(one, servers)).findings.some(({ rule }) => rule === 'rights')

      expect((await shrink(plan, shows)).steps).toEqual(faulty)
    },
  )
})
