/**
 * Calls that one chain makes on another, and the hash of a swap between chains.
 * @module
 */
import { to0x } from '@bcos-ts/common'
import { sha256 } from '@bcos-ts/crypto'
import type { RemoteResult } from '@bcos-ts/sdk/internal'
import { decodedToJson } from '../abi-value.ts'
import { bytesOfText } from '../bytes-value.ts'
import type { ConsoleCommand } from '../command.ts'
import { functionCallOf } from '../contract-call.ts'
import { ArgumentError } from '../errors.ts'
import { otherCallOf, ownNameFor } from '../other-chain.ts'
import { fields, message, value } from '../output.ts'
import { ARGUMENTS, CONTRACT_OR_OTHER, CALLABLE, FUNCTION } from './contracts.ts'

export const CALL_ACROSS_COMMANDS: readonly ConsoleCommand[] = [
  {
    name: 'callAcross',
    theme: 'contracts',
    summary:
      'let this chain call a contract of another chain, with a message that both chains verify',
    parameters: [CONTRACT_OR_OTHER, CALLABLE, FUNCTION, ARGUMENTS],
    details:
      'The command needs a running relay, and waits for the answer. Ctrl-C ends the wait. The called contract sees the RemoteAccount of this chain as the sender.',
    example: 'callAcross shop.1.Orders order 5',
    run: async (session, args) => {
      const other = await otherCallOf(session, args)
      if (other === undefined) {
        const reason = 'write an address on another chain, such as shop.1.Orders'
        throw new ArgumentError('callAcross', 'contractAddress', reason)
      }
      const { name, place, call } = other
      const { item, signature, values } = functionCallOf(call)
      const own = await ownNameFor(session, place.chain.name)
      const chains = await session.otherChains()
      const abi = [...call.abi, ...call.errors]
      const contract = await chains.contractFrom(own, name, abi)
      let result: RemoteResult | undefined
      const send = async (): Promise<void> => {
        result = await contract.send(signature, values)
      }
      await session.whileShowing('waiting for the other chain', () => session.waitFor(send()))
      if (result === undefined) {
        return message('The other chain may still handle the call.', { isAnswered: false })
      }
      return fields([
        ['transaction hash', result.receipt.transactionHash],
        ['block number', result.receipt.blockNumber],
        ['Return values', decodedToJson(item.outputs ?? [], result.values)],
      ])
    },
  },
  {
    name: 'sha256',
    theme: 'contracts',
    summary: 'compute SHA-256 on this machine, such as the hash of the secret of a swap',
    parameters: [{ name: 'bytes', kind: 'text', help: '0x…, hex://…, base64://…, or a text' }],
    details: 'The node does not see the bytes. The history of the console stores them.',
    example: 'sha256 0x616263',
    run: async (_, args) => {
      const bytes = bytesOfText(args.get('bytes'), false)
      if (bytes !== undefined) return value(to0x(sha256(bytes)))
      throw new ArgumentError(
        'sha256',
        'bytes',
        'write two hexadecimal digits for each byte, or valid base64',
      )
    },
  },
]
