/**
 * Recognises the contracts of version 1, which assume the rules of Ethereum (protocol/contracts-on-2x).
 * @module
 */
import { type Address, TransactionStatus, ZERO_ADDRESS } from '@bcos-ts/protocol'
import { encodeCall } from '@bcos-ts/protocol/abi'
import type { Client } from '@bcos-ts/sdk'
import { CONTROL_ABI } from './abi.ts'
import { OldContractsError } from './errors.ts'
import { functionOf } from './target-port.ts'

/** A chain and its messenger. No account is needed. */
export interface DeployedMessenger {
  readonly name: string
  readonly client: Client
  readonly messenger?: Address | undefined
}

/** One `RELAY_OLD_CONTRACTS` for each chain whose messenger has version 1 and is not frozen. */
export async function findOldContracts(
  chains: readonly DeployedMessenger[],
): Promise<readonly OldContractsError[]> {
  const found: OldContractsError[] = []
  for (const { name, client, messenger = '' } of chains) {
    if (messenger === '' || !(await isOldMessenger(client, messenger))) continue
    found.push(new OldContractsError(name, messenger))
  }
  return found
}

export async function isOldMessenger(client: Client, messenger: Address): Promise<boolean> {
  const data = encodeCall(functionOf(CONTROL_ABI, 'contractVersion'), [], await client.suite())
  const { status } = await client.call(ZERO_ADDRESS, messenger, data)
  return status === TransactionStatus.revertInstruction
}
