/** Stored chains contain these results, so no release may change them. */
import { toHex } from '@bcos-ts/common'
import { at, callData, FACTORY, forwarder, RETURN_TOP } from '@bcos-ts/fixtures/node/ethereum/code'
import {
  ALICE,
  authorization,
  BOB,
  ETHER,
  Group,
  MEMBER,
  POOR,
} from '@bcos-ts/fixtures/node/ethereum/group'
import { deployer } from '@bcos-ts/fixtures/node/memory-chain'
import { BALANCES_ADDRESS } from '@bcos-ts/protocol/internal/ethereum'
import { expect, it } from 'vitest'

/** Stores the time, and logs. */
const CLOCK = `42 6001 55 33 6000 6000 a1 46 ${RETURN_TOP}`

it('a chain with the extension ethereum keeps its hashes', async () => {
  const group = await Group.open()
  await group.found()
  const [clock, factory] = [await group.deploy(CLOCK), await group.deploy(FACTORY)]
  const tables = await group.deploy(forwarder('call', at(0x1001)))
  const createTable = callData('createTable(string,string,string)', 'loans', 'id', 'amount')
  for (const data of [
    callData('grantMinter(address)', `0x${MEMBER.address}`),
    callData('mint(address,uint256)', `0x${POOR.address}`, ETHER),
    callData('setGasPrice(uint256)', 7),
    callData('setGasPrice(uint256)', 5),
  ]) {
    await group.send(MEMBER, BALANCES_ADDRESS, data)
  }
  const fees = { fee: 9n, tip: 2n }
  const receipts = await group.mine(
    group.eth(ALICE, { ...fees, to: clock, value: 3n, accessList: [clock] }),
    group.eth(ALICE, { ...fees, to: clock, nonce: 9n }),
    group.older(BOB, { to: factory, data: deployer(CLOCK), value: 1n }),
    group.older(BOB, { to: tables, data: createTable }),
    group.older(BOB, { data: Uint8Array.of(0xfe) }),
    group.eth(POOR, { ...fees, to: BOB.address, authorizations: [authorization(BOB, clock, 1n)] }),
  )
  expect(receipts.map(({ status }) => status)).toEqual([0, 6, 0, 0, 10, 0])
  expect([group.store.genesisHash(), group.store.headHash()].map(toHex)).toEqual([
    'aec04f82f80e2d61e4ef0c52af95c2a0461a8c5b944eb73ee08ca0a626d46d80',
    'a8205b4009e11362fd184c00525c071cd803367ef1180511c4f12178a20e9e65',
  ])
})
