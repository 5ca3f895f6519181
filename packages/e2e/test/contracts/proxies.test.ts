// @module-tag long
/** The proxies of OpenZeppelin on a real node of 2.x, under both suites. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { to0x, utf8 } from '@bcos-ts/common'
import { startDevNode } from '@bcos-ts/node'
import { encodeAbi } from '@bcos-ts/protocol/abi'
import { Client, Contract, generateAccount, httpTransport, readArtifact } from '@bcos-ts/sdk'
import { writeArtifacts } from '@bcos-ts/solidity'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'

const SOURCE = `pragma solidity ^0.8.22;
import "@openzeppelin/contracts/access/AccessControl.sol";
import "@openzeppelin/contracts/proxy/beacon/BeaconProxy.sol";
import "@openzeppelin/contracts/proxy/beacon/UpgradeableBeacon.sol";
import "@openzeppelin/contracts/proxy/transparent/TransparentUpgradeableProxy.sol";
import "@openzeppelin/contracts/proxy/utils/Initializable.sol";
import "@openzeppelin/contracts/proxy/utils/UUPSUpgradeable.sol";
import "@openzeppelin/contracts/utils/SlotDerivation.sol";
contract One is Initializable, UUPSUpgradeable, AccessControl {
  uint public value;
  constructor() { _disableInitializers(); }
  function initialize(address admin) external initializer { _grantRole(DEFAULT_ADMIN_ROLE, admin); value = 1; }
  function _authorizeUpgrade(address) internal override onlyRole(DEFAULT_ADMIN_ROLE) {}
  function admin() external view returns (address) { return ERC1967Utils.getAdmin(); }
  function slot() external pure returns (bytes32) { return SlotDerivation.erc7201Slot("shop.Lots"); }
}
contract Two is One {
  function migrate() external reinitializer(2) { value += 10; }
}`

const folder = mkdtempSync(join(tmpdir(), 'bcos-ts-proxies-'))
const artifact = (name: string) => readArtifact(readFileSync(join(folder, `${name}.json`), 'utf8'))

beforeAll(async () => {
  writeFileSync(join(folder, 'All.sol'), SOURCE)
  await writeArtifacts({ paths: [folder], output: folder })
})
afterAll(() => rmSync(folder, { recursive: true }))

describe.each([
  { isGuomi: false, hasCppMembers: false },
  { isGuomi: true, hasCppMembers: false },
  { isGuomi: true, hasCppMembers: true },
])('guomi $isGuomi, C++ members $hasCppMembers', (options) => {
  /** The account is not the owner of the chain. */
  async function start() {
    const node = await startDevNode(options)
    onTestFinished(() => node.stop())
    const client = new Client({ transport: httpTransport({ url: node.url }) })
    const suite = await client.suite()
    const [account, stranger] = [generateAccount(suite), generateAccount(suite)]
    const deploy = (name: string, ...args: (string | Uint8Array)[]) =>
      Contract.deploy({ client, account }, artifact(name), args)
    const at = (name: string, address: unknown, by = account) =>
      new Contract(String(address), { client, account: by, abi: artifact(name).abi })
    const [one, two] = [await deploy('One'), await deploy('Two')]
    const initialize = await one.encode('initialize', account.address0x)
    const migrate = await two.encode('migrate')
    return { suite, account, stranger, deploy, at, one, two, initialize, migrate }
  }

  it('upgrades a UUPS proxy, which no stranger can take', async () => {
    const { stranger, deploy, at, one, two, initialize, migrate } = await start()
    const { address0x } = await deploy('ERC1967Proxy', one.address0x, initialize)
    const [lots, foreign] = [at('Two', address0x), at('Two', address0x, stranger)]
    for (const target of [foreign, at('One', one.address0x, stranger)]) {
      await expect(target.send('initialize', stranger.address0x)).rejects.toThrow('InvalidInit')
    }
    await expect(foreign.send('upgradeToAndCall', two.address0x, '0x')).rejects.toThrow(
      'AccessControlUnauthorizedAccount',
    )
    await expect(lots.send('upgradeToAndCall', address0x, '0x')).rejects.toThrow(
      'ERC1967InvalidImplementation',
    )
    await expect(lots.send('upgradeToAndCall', stranger.address0x, '0x')).rejects.toMatchObject({
      code: 'SDK_TRANSACTION_FAILED',
    })
    const { events } = await lots.send('upgradeToAndCall', two.address0x, migrate)
    expect(events.map(({ name }) => name)).toEqual(['Upgraded', 'Initialized'])
    expect(await lots.read('value')).toBe(11n)
  })

  it('deploys no proxy without its initialisation, and names the way on', async () => {
    const { account, deploy, one } = await start()
    const refusal = {
      code: 'SDK_TRANSACTION_FAILED',
      contractError: { name: 'ERC1967ProxyUninitialized' },
      message: expect.stringContaining('the encoded call of the initialiser'),
    }
    await expect(deploy('ERC1967Proxy', one.address0x, '0x')).rejects.toMatchObject(refusal)
    await expect(
      deploy('TransparentUpgradeableProxy', one.address0x, account.address0x, '0x'),
    ).rejects.toMatchObject(refusal)
  })

  it('deploys the proxy of a contract without an initialiser with the call of a view', async () => {
    const { deploy, at, one } = await start()
    const { address0x } = await deploy('ERC1967Proxy', one.address0x, await one.encode('value'))
    expect(await at('One', address0x).read('value')).toBe(0n)
  })

  it('upgrades a transparent proxy and a beacon', async () => {
    const { account, deploy, at, one, two, initialize, migrate } = await start()
    const owner = account.address0x
    const proxy = await deploy('TransparentUpgradeableProxy', one.address0x, owner, initialize)
    const lots = at('Two', proxy.address0x)
    const admin = at('ProxyAdmin', await lots.read('admin'))
    await admin.send('upgradeAndCall', proxy.address0x, two.address0x, migrate)
    expect(await lots.read('value')).toBe(11n)
    const beacon = await deploy('UpgradeableBeacon', one.address0x, owner)
    const other = at('Two', (await deploy('BeaconProxy', beacon.address0x, initialize)).address0x)
    await beacon.send('upgradeTo', two.address0x)
    await other.send('migrate')
    expect(await other.read('value')).toBe(11n)
  })

  it('computes the slot of a namespace with the hash of its suite', async () => {
    const { suite, one } = await start()
    const inner = BigInt(to0x(suite.hash(utf8('shop.Lots')))) - 1n
    const slot = to0x(suite.hash(encodeAbi(['uint256'], [inner]))).replace(/..$/, '00')
    expect(await one.read('slot')).toBe(slot)
  })
})
