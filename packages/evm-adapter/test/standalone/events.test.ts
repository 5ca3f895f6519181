import { compile } from '@bcos-ts/fixtures/evm-adapter/standalone/compile'
import { describe, expect, it } from 'vitest'
import { createEvm } from '../../src/index.ts'

const artifact = compile(`
contract Left { uint immutable id; event Moved(uint indexed a, uint b); error No(uint a, uint b);
  constructor(uint n) { id = n; }
  function move() public returns (uint) { emit Moved(1, 2); return id; }
  function fail() public pure { revert No(1, 2); } }
contract Right { event Moved(uint a, uint indexed b); error No(uint b, uint a);
  function move() public returns (uint) { emit Moved(1, 2); return 0; }
  function relay(Left other) public { other.move(); }
  function fail(Left other) public pure { other.fail(); } }
contract Factory { Left public last; function make(uint n) public { last = new Left(n); last.move(); } }
contract Proxy { address target; constructor(address to) { target = to; }
  function upgrade(address to) public { target = to; }
  fallback(bytes calldata data) external returns (bytes memory output) { (, output) = target.delegatecall(data); } }
contract Coin { event Transfer(address indexed from, address indexed to, uint value);
  function pay() public { emit Transfer(address(1), address(2), 70); } }
contract Wrapped { event Transfer(address indexed src, address indexed dst, uint wad); }
contract Mirror { event Transfer(address indexed to, address indexed from, uint value); }
contract Mint { function pay() public { new Coin().pay(); } }`)
const RIGHT = { a: 1n, b: 2n }

describe('events of a name', () => {
  const moved = artifact('Left').abi.find(({ name }) => name === 'Moved')!
  const plain = { ...moved, inputs: moved.inputs!.map(({ name, type }) => ({ name, type })) }

  it('are found by the form that fits, and a log that none or several fit is refused', () => {
    const evm = createEvm()
    const left = evm.deploy(artifact('Left'), [1])
    const sent = left.send('move')
    const both = evm.at([moved, plain, moved], left.address)
    expect(both.events('Moved(uint256,uint256)', sent)).toMatchObject([{ args: RIGHT }])
    for (const abi of [[plain], [moved, ...artifact('Right').abi]])
      expect(() => evm.at(abi, left.address).events('Moved', sent)).toThrow('fits no form')
  })
})

describe('an event is read with the ABI of its emitter', () => {
  it('also if the called contract and the latest one index another value', () => {
    const evm = createEvm()
    const left = evm.deploy(artifact('Left'), [1])
    const { events } = evm.deploy(artifact('Right')).send('relay', [left.address])
    expect(events).toEqual([{ address: left.address, name: 'Moved', args: RIGHT }])
  })

  it('for a contract that another has created from a known source, with other immutable values', () => {
    const evm = createEvm()
    evm.deploy(artifact('Left'), [1])
    evm.deploy(artifact('Right'))
    expect(evm.deploy(artifact('Factory')).send('make', [9]).events[0]?.args).toEqual(RIGHT)
  })

  it('for a proxy, whichever ABI the program has given for it', () => {
    const evm = createEvm()
    const [left, right] = [evm.deploy(artifact('Left'), [1]), evm.deploy(artifact('Right'))]
    const proxy = evm.deploy(artifact('Proxy'), [left.address])
    const asLeft = evm.at(artifact('Left').abi, proxy.address)
    const expected = [{ address: proxy.address, name: 'Moved', args: RIGHT }]
    expect(asLeft.send('move').events).toEqual(expected)
    proxy.send('upgrade', [right.address])
    expect(asLeft.send('move').events).toEqual(expected)
    expect(asLeft.events('Moved', asLeft.send('move'))).toEqual(expected)
    expect(right.send('relay', [proxy.address]).events).toEqual(expected)
  })

  it('after a restore has given the address to other code', () => {
    const evm = createEvm()
    const [factory, right] = [evm.deploy(artifact('Factory')), evm.deploy(artifact('Right'))]
    const snapshot = evm.snapshot()
    factory.send('make', [1])
    const child = factory.read('last') as string
    evm.at(artifact('Left').abi, child)
    evm.restore(snapshot)
    evm.setCode(child, evm.getCode(right.address))
    const { events } = evm.at(artifact('Right').abi, right.address).send('relay', [child])
    expect(events[0]?.args).toEqual(RIGHT)
  })
})

describe('the event of code without an ABI', () => {
  it('has no values that could be swapped, until the program gives the ABI', () => {
    const evm = createEvm()
    evm.deploy(artifact('Right'))
    const factory = evm.deploy(artifact('Factory'))
    const [event] = factory.send('make', [1]).events
    expect([event?.args, event?.candidates]).toEqual([{}, [{ a: 2n, b: 1n }]])
    evm.at(artifact('Left').abi, event!.address)
    expect(factory.send('make', [2]).events[0]?.args).toEqual(RIGHT)
  })

  it('has all names that do not contradict each other, if a standard fixes its layout', () => {
    const evm = createEvm()
    const mint = evm.deploy(artifact('Mint'))
    const [one, two] = ['1', '2'].map((digit) => `0x${digit.padStart(40, '0')}`)
    const wrapped = { src: one, dst: two, wad: 70n }
    evm.deploy(artifact('Wrapped'))
    evm.deploy(artifact('Mirror'))
    evm.at(artifact('Coin').abi, '00'.repeat(20))
    const [event] = mint.send('pay').events
    expect(event?.args).toEqual({ ...wrapped, value: 70n })
    expect(event?.candidates).toHaveLength(3)
  })
})

it('reads an error with the ABI of the contract that has raised it', () => {
  const evm = createEvm()
  const left = evm.deploy(artifact('Left'), [1])
  const right = evm.deploy(artifact('Right'))
  expect(() => right.send('fail', [left.address])).toThrow('No(a: 1, b: 2)')
  expect(evm.send({ to: left.address, data: left.encode('fail') }).error?.args).toEqual(RIGHT)
})

it('links libraries by their full names, and refuses an ambiguous short one', () => {
  const fees = compile({
    'old/Fee.sol': 'library Fee { function rate() public pure returns (uint) { return 1; } }',
    'new/Fee.sol': 'library Fee { function rate() public pure returns (uint) { return 2; } }',
    'Both.sol': `import { Fee as Old } from "old/Fee.sol"; import { Fee as New } from "new/Fee.sol";
      contract Both { function rates() public pure returns (uint, uint) { return (Old.rate(), New.rate()); } }`,
  })
  const evm = createEvm()
  const [old, fresh] = [evm.deploy(fees('old/Fee.sol:Fee')), evm.deploy(fees('new/Fee.sol:Fee'))]
  const rates = (libraries: Record<string, string>) =>
    evm.deploy(fees('Both'), [], { libraries }).read('rates')
  const ofOld = { 'old/Fee.sol:Fee': old.address }
  expect(rates({ ...ofOld, 'new/Fee.sol:Fee': fresh.address })).toEqual([1n, 2n])
  expect(() => rates(ofOld)).toThrow('it needs the library new/Fee.sol:Fee')
  expect(() => rates({ ...ofOld, Fee: fresh.address })).toThrow(
    'Fee is ambiguous; give the addresses of new/Fee.sol:Fee and old/Fee.sol:Fee',
  )
})
