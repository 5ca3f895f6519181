import { standardSuite } from '@bcos-ts/crypto'
import { encodeCall } from '@bcos-ts/protocol/abi'
import type { Contract } from '@bcos-ts/sdk'
import type { ConnectedChain } from '../src/connect.ts'
import { EthereumNode } from '../src/ethereum/ethereum-node.ts'
import type { EthereumChain } from '../src/ethereum/ethereum-port.ts'
import { functionOf } from '../src/target-port.ts'
import { deployRecorder, recorderOf } from './message-run.ts'

/** The sender on a 2.x chain, and its receiver on an Ethereum chain. */
export async function recordersToEthereum(
  source: ConnectedChain,
  target: EthereumChain & { readonly channel: number },
): Promise<readonly [Contract, Pick<Contract, 'call'>]> {
  const compiled = await recorderOf()
  const node = new EthereumNode(target)
  const sender = await deployRecorder(source)
  const to = await node.deploy(compiled)
  const args = [target.messenger, target.channel, sender.address]
  await node.send({
    to,
    data: encodeCall(functionOf(compiled.abi, 'connect'), args, standardSuite),
  })
  await sender.send('connect', source.messenger, source.channel, to)
  return [sender, node.reader(to, compiled.abi)]
}
