/** A random story of honest and dishonest users, relays and receivers on two restricted chains. */
import { bytesToBigInt, isBcosError, utf8 } from '@bcos-ts/common'
import { sha256 } from '@bcos-ts/crypto'
import { relayAll } from '@bcos-ts/fixtures/relay/relay-all'
import {
  dataOf,
  DAY_MS,
  HERE,
  inMs,
  Mode,
  newTag,
  numberOf,
  operator,
  relayer,
  type RestrictedChains,
  sendTo,
  type Sent,
  type Side,
  stranger,
  user,
  routeOf,
} from '@bcos-ts/fixtures/relay/restricted-chains'
import { type AbiValue, encodeAbi } from '@bcos-ts/protocol/abi'
import { ContractLifeCycle } from '@bcos-ts/sdk'
import { encodeContents } from '../src/encode.ts'
import { relay } from '../src/relay-round.ts'
import type { Route } from '../src/routes.ts'

export interface Write {
  readonly side: Side
  readonly number: number
  readonly tag: number
}

const MODES = Object.values(Mode)

export class Story {
  readonly messages: (Sent & { readonly to: Side })[] = []
  readonly writes: Write[] = []
  /** Transfers of one unit of which the hostile contract has kept only the first writes. */
  cuts = 0
  readonly #setting: RestrictedChains
  readonly #seed: number
  readonly #routes = new Map<string, Route>()
  #draws = 0

  constructor(setting: RestrictedChains, seed: number) {
    this.#setting = setting
    this.#seed = seed
  }

  /** One action. A chain may refuse it. */
  async step(): Promise<void> {
    const [a, b] = this.#setting.sides
    const [here, there] = this.#pick([[a, b] as const, [b, a] as const])
    const action = this.#pick([
      () => here.token.send('transferAcross', user.address, 1 + this.#below(99), this.#below(2)),
      () => this.#cheatWithTransfer(here, there),
      async () => {
        this.messages.push({ ...(await sendTo(here, there, this.#pick(MODES))), to: there })
      },
      () => this.#sendAsHostile(here),
      () => this.#beginWrite(here, there),
      () => this.#endWrite(),
      async () => relay(await this.#route(here, there, false)),
      async () => relay(await this.#route(here, there, false)),
      () => this.#cheatAsRelay(here, there),
      () => this.#disturb(here, there),
    ])
    await tolerate(action())
  }

  /** Lets honest relays and operators finish everything that has begun. */
  async finish(): Promise<void> {
    const { sides } = this.#setting
    const chains = sides.map(({ chain }) => chain)
    for (const { hostile } of sides) await hostile.send('setAnswerMode', Mode.works)
    await relayAll(chains)
    for (const { chain, messenger, control } of sides) {
      const sent = await numberOf(messenger, 'progressOf', chain.channel)
      for (let sequence = 0; sequence < sent; sequence++) {
        const [isUnsettled] = await messenger.call('isUnsettled', chain.channel, sequence)
        if (isUnsettled === true) await control.settle(sequence, chains)
      }
    }
    this.#setting.wait(DAY_MS)
    for (const { side, number } of this.writes) {
      await tolerate(side.joint.as(operator).send('cancel', number))
      await side.joint.as(stranger).send('resend', number)
    }
    await relayAll(chains)
    for (const { tag } of this.writes) {
      for (const { hostile, joint } of sides) {
        const [id = '', , isReserved] = await hostile.call('parts', tag)
        if (isReserved === true) await joint.as(operator).send('repeat', id)
      }
    }
  }

  async #cheatWithTransfer(here: Side, there: Side): Promise<void> {
    const isCut = this.#below(2) === 0
    const args = [there.hostile.address, isCut ? 1 : 400, this.#below(2)]
    const data = await dataOf('BridgedToken', 'transferAcross', ...args)
    if (isCut) this.cuts++
    if (isCut) await here.hostile.send('cut', this.#below(14), here.token.address, data)
    else await here.hostile.send(this.#pick(['undo', 'forward']), here.token.address, data)
  }

  async #sendAsHostile({ hostile, messenger }: Side): Promise<void> {
    await hostile.send('setAnswerMode', this.#pick(MODES))
    const data = await dataOf('Messenger', 'send', 0, stranger.address, '0x1234', 0, 0)
    await hostile.send('cut', this.#below(16), messenger.address, data)
  }

  /** The hostile contract is the writer, so that it can cheat at the end. */
  async #beginWrite(here: Side, there: Side): Promise<void> {
    const { hostile, joint } = here
    const call = async (name: string, ...args: readonly AbiValue[]) =>
      hostile.send('forward', joint.address, await dataOf('JointWrite', name, ...args))
    const [number, tag] = [await numberOf(joint, 'writeCount'), newTag()]
    const mostlyWorks = (other: number): number => (this.#below(5) === 0 ? other : Mode.works)
    const part = (): Uint8Array => {
      const modes = [mostlyWorks(this.#pick([Mode.fails, Mode.creates])), mostlyWorks(Mode.creates)]
      return encodeAbi(['uint8', 'uint8', 'uint256'], [...modes, tag])
    }
    await call('begin', inMs(DAY_MS))
    await call('add', number, HERE, joint.address, hostile.address, part())
    await call('add', number, 0, there.joint.address, there.hostile.address, part())
    this.writes.push({ side: here, number, tag })
    if (this.#below(2) === 0) await call('complete', number)
  }

  async #endWrite(): Promise<void> {
    if (this.writes.length === 0) return
    const { side, number } = this.#pick(this.writes)
    const name = this.#pick(['complete', 'complete', 'cancel', 'resend'])
    const args = [side.joint.address, await dataOf('JointWrite', name, number)]
    const how = this.#pick(['cut', 'undo', 'forward'])
    await side.hostile.send(how, ...(how === 'cut' ? [this.#below(20), ...args] : args))
  }

  /** Relays, and then offers contents that are old, out of order or changed. */
  async #cheatAsRelay(here: Side, there: Side): Promise<void> {
    const route = await this.#route(here, there, true)
    await relay(route)
    const { sent, received } = await route.source.port.progress(0)
    const isAnswers = this.#below(2) === 0
    const known = isAnswers ? received : sent
    if (known === 0) return
    const range = { isAnswers, first: this.#below(known), count: 1 }
    const contents = encodeContents(await route.source.port.contents(0, range))
    contents[contents.length - 1]! ^= this.#below(2)
    const { port } = route.target
    await port.run([port.messengerCall(isAnswers ? 'acknowledge' : 'deliver', 0, contents)])
    await port.run([port.messengerCall('skip', 0, isAnswers, contents)])
  }

  /** Something stands still for one round of the relay. */
  async #disturb(here: Side, there: Side): Promise<void> {
    const life = new ContractLifeCycle({ client: here.chain.client, account: operator })
    const frozen = this.#pick([here.token, here.joint, here.hostile, undefined])
    await (frozen === undefined ? here.control.pause() : life.freeze(frozen.address))
    await this.#endWrite().catch(rethrowUnlessFailed)
    await relay(await this.#route(there, here, false))
    await (frozen === undefined ? here.control.resume() : life.unfreeze(frozen.address))
  }

  async #route(from: Side, to: Side, isStranger: boolean): Promise<Route> {
    const key = `${from.chain.name} ${isStranger}`
    const route =
      this.#routes.get(key) ?? (await routeOf(from, to, isStranger ? stranger : relayer))
    this.#routes.set(key, route)
    return route
  }

  #below(limit: number): number {
    const hash = sha256(utf8(`${this.#seed} ${this.#draws++}`))
    return Number(bytesToBigInt(hash) % BigInt(limit))
  }

  #pick<T>(choices: readonly T[]): T {
    return choices[this.#below(choices.length)]!
  }
}

function rethrowUnlessFailed(error: unknown): void {
  if (!isBcosError(error, 'SDK_TRANSACTION_FAILED')) throw error
}

function tolerate(action: Promise<unknown>): Promise<unknown> {
  return action.catch(rethrowUnlessFailed)
}
