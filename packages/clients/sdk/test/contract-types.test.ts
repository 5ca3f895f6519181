/** What must compile, and what must not. The compiler checks these functions; nothing calls them. */
import { expectTypeOf, it } from 'vitest'
import { type Abi, type Account, type Client, Contract, encodeInput } from '../src/index.ts'

type Hex = `0x${string}`
const LOT = {
  name: 'lot',
  type: 'tuple',
  components: [
    { name: 'product', type: 'string' },
    { name: 'length', type: 'uint64' },
  ],
} as const
type Lot = { readonly product: string; readonly length: bigint }
const ID = { name: 'id', type: 'uint256' } as const
const OWNER = { name: 'owner', type: 'address' } as const
const VIEW = { type: 'function', stateMutability: 'view' } as const

const V1 = [
  { type: 'constructor', inputs: [OWNER] },
  { type: 'function', stateMutability: 'nonpayable', name: 'put', inputs: [LOT], outputs: [LOT] },
  { type: 'function', constant: false, name: 'old', inputs: [], outputs: [] },
  { ...VIEW, name: 'get', inputs: [ID], outputs: [LOT] },
  { ...VIEW, name: 'get', inputs: [OWNER], outputs: [ID] },
  { ...VIEW, name: 'get', inputs: [], outputs: [] },
  { ...VIEW, name: 'named', inputs: [], outputs: [ID, LOT] },
  { ...VIEW, name: 'partly', inputs: [], outputs: [ID, { ...LOT, name: '' }] },
  { ...VIEW, name: 'pair', inputs: [{ name: 'ids', type: 'uint8[2]' }], outputs: [] },
  { type: 'event', name: 'Packed', inputs: [ID, LOT] },
  { type: 'event', name: 'Moved', inputs: [ID, { ...LOT, indexed: true }, OWNER] },
  { type: 'event', name: 'Hidden', inputs: [ID], anonymous: true },
  { type: 'error', name: 'Bad', inputs: [LOT, { name: '', type: 'bool' }] },
] as const
const V2 = [{ type: 'event', name: 'Packed', inputs: [{ ...ID, indexed: true }, OWNER] }] as const

declare const depot: Contract<typeof V1>
declare const client: Client
declare const account: Account

const compiles = (check: () => unknown): void => void expectTypeOf(check).toBeFunction()

it('gives structs and named results as objects, and lists in call and values', () =>
  compiles(async () => {
    const lot = await depot.read('get', 1)
    expectTypeOf(lot).toEqualTypeOf<Lot>()
    const { result, values } = await depot.send('put', { ...lot, length: 450n })
    expectTypeOf(result).toEqualTypeOf<Lot>()
    expectTypeOf(values).toEqualTypeOf<readonly [readonly [string, bigint]]>()
    expectTypeOf(await depot.read('named')).toEqualTypeOf<{
      readonly id: bigint
      readonly lot: Lot
    }>()
    expectTypeOf(await depot.read('partly')).toEqualTypeOf<readonly [bigint, Lot]>()
    // @ts-expect-error -- the field is misspelt
    await depot.send('put', { ...lot, lenght: 450n })
  }))

it('chooses an overload by its arguments', () =>
  compiles(async () => {
    expectTypeOf(await depot.read('get', account.address0x)).toEqualTypeOf<bigint>()
    expectTypeOf(await depot.read('get')).toEqualTypeOf<undefined>()
    expectTypeOf(await depot.read('get(uint256)', 1)).toEqualTypeOf<Lot>()
    expectTypeOf(await depot.at({ block: 1 }).read('get', 1n)).toEqualTypeOf<Lot>()
    expectTypeOf(await depot.call('get', '0x')).toEqualTypeOf<readonly [bigint]>()
    expectTypeOf((await depot.send('get', 1)).result).toEqualTypeOf<Lot>()
    // @ts-expect-error -- no overload takes a boolean
    await depot.read('get', true)
  }))

it('refuses wrong calls', () =>
  compiles(async () => {
    await depot.read('pair', [1, 2])
    await depot.call('put', ['apple', 1])
    // @ts-expect-error -- the array has two items
    await depot.read('pair', [1])
    // @ts-expect-error -- the function writes
    await depot.read('put', ['apple', 1])
    // @ts-expect-error -- so does this one, in the words of Solidity 0.4
    await depot.at({ block: 1 }).read('old')
    // @ts-expect-error -- nothing is sent to an earlier block
    await depot.at({ block: 1 }).send('old')
    // @ts-expect-error -- the argument is missing
    await depot.encode('put')
    // @ts-expect-error -- the argument is no struct
    await depot.sign('put', 1)
    // @ts-expect-error -- the argument is missing
    encodeInput(V1, 'put', [], account.suite)
  }))

it('needs the arguments of a constructor', () =>
  compiles(async () => {
    const artifact = { abi: V1, bytecode: '0x' }
    expectTypeOf(await Contract.deploy({ client, account }, artifact, ['0x'])).toEqualTypeOf(depot)
    await Contract.deploy({ client, account, abi: V2 }, '0x')
    // @ts-expect-error -- the arguments are missing
    await Contract.deploy({ client, account }, artifact)
    // @ts-expect-error -- the arguments are missing
    await Contract.deploy({ client, account, abi: V1 }, '0x')
    // @ts-expect-error -- the argument is no address
    await Contract.signDeployment({ client, account }, artifact, [1])
    // @ts-expect-error -- there is no constructor
    await Contract.deploy({ client, account, abi: V2 }, '0x', [1])
  }))

it('narrows events by name', () =>
  compiles(async () => {
    const sent = (await depot.send('old')).events
    for (const event of [...sent, ...depot.decodeEvents([]), ...(await depot.pastEvents('*'))]) {
      expectTypeOf(event.name).toEqualTypeOf<'Packed' | 'Moved'>()
      if (event.name === 'Moved') expectTypeOf(event.args.lot).toEqualTypeOf<Hex>()
      else expectTypeOf(event.args).toEqualTypeOf<{ readonly id: bigint; readonly lot: Lot }>()
    }
    depot.events(
      ['Packed', 'Moved'],
      ({ name, args }) => void (name === 'Moved' && expectTypeOf(args.owner).toEqualTypeOf<Hex>()),
      { args: { id: [1, 2n] }, from: 'next' },
    )
    const [packed] = await depot.pastEvents('Packed(uint256,(string,uint64))')
    expectTypeOf(packed!.name).toEqualTypeOf<'Packed'>()
    // @ts-expect-error -- only one of the events has an owner
    await depot.pastEvents(['Packed', 'Moved'], { args: { owner: '0x' } })
    // @ts-expect-error -- the event is anonymous
    await depot.pastEvents('Hidden')
    // @ts-expect-error -- there is no such event
    await depot.pastEvents(['Packed', 'Lost'])
  }))

it('narrows errors and inputs by name', () =>
  compiles(() => {
    const error = depot.errorOf(undefined)
    if (error?.name === 'Bad')
      expectTypeOf(error.args).toEqualTypeOf<{ readonly lot: Lot; readonly 1: boolean }>()
    if (error?.name === 'Error') expectTypeOf(error.args.message).toEqualTypeOf<string>()
    expectTypeOf(depot.decodeError(new Uint8Array())!.name).toEqualTypeOf<
      'Bad' | 'Error' | 'Panic'
    >()
    const input = depot.decodeInput(new Uint8Array())
    if (input?.name === 'put') expectTypeOf(input.args.lot).toEqualTypeOf<Lot>()
  }))

it('knows the entries of joined ABIs, and of a list of unknown length', () =>
  compiles(async () => {
    const list: readonly ((typeof V1)[number] | (typeof V2)[number])[] = [...V1, ...V2, ...V1]
    const listed = new Contract('', { client, abi: list })
    const joined = new Contract('', { client, abi: [...V1, ...V2, ...V1] })
    expectTypeOf(await listed.read('get', 1)).toEqualTypeOf<Lot>()
    expectTypeOf(await joined.read('get', 1)).toEqualTypeOf<Lot>()
    for (const { args } of await joined.pastEvents('Packed', { args: { id: 1 } })) {
      expectTypeOf(args.id).toEqualTypeOf<bigint>()
      if ('owner' in args) expectTypeOf(args.owner).toEqualTypeOf<Hex>()
    }
    // @ts-expect-error -- there is no such function
    await listed.read('lost')
  }))

it('accepts anything for an ABI that the compiler does not know', () =>
  compiles(async () => {
    const abi: Abi = []
    const unknown = await Contract.deploy({ client, account, abi }, '0x')
    await unknown.read('anything', 1, { a: [true] })
    await new Contract('', { client, abi: [...V1, ...abi] }).read('anything')
    await new Contract('', { client, abi: JSON.parse('[]') }).read('anything', 1)
    const [event] = await unknown.pastEvents(['Any', 'Other'], { args: { id: 1 } })
    expectTypeOf(event!.name).toEqualTypeOf<string>()
  }))
