import type { Address } from '@bcos-ts/protocol'
import { Contract } from '@bcos-ts/sdk'
import { compiledContract } from './artifacts.ts'
import { asDeployer, type ConnectedChain } from './connect.ts'

/**
 * Deploys the contract `RemoteAccount` on two connected chains. Through it, the `account` of each chain can call
 * contracts on the other chain.
 */
export async function connectAccounts(
  one: ConnectedChain,
  other: ConnectedChain,
): Promise<readonly [Address, Address]> {
  const [here, there] = [await deploy(one), await deploy(other)]
  await here.send('setPeer', there.address)
  await there.send('setPeer', here.address)
  if (one.deployer !== undefined) await here.send('setOwner', one.account.address)
  if (other.deployer !== undefined) await there.send('setOwner', other.account.address)
  return [here.address, there.address]
}

async function deploy(chain: ConnectedChain): Promise<Contract> {
  const { client, account, messenger, channel } = asDeployer(chain)
  const { abi, code } = await compiledContract('RemoteAccount', account.suite.name)
  return Contract.deploy({ client, account, abi }, code, [messenger, channel])
}
