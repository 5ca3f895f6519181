/** The JSON-RPC of Ethereum, as far as a relay needs it. `messages-across` of the package cli uses a real node. */
import { bytesToBigInt, fromHex, to0x } from '@bcos-ts/common'
import { standardSuite } from '@bcos-ts/fixtures/crypto/fast-suites'
import { decodeList, encodeBytes, encodeInteger, encodeList } from '@bcos-ts/protocol/internal'
import { decodeErrorText } from '@bcos-ts/protocol/internal/abi'
import { RpcError, type Transport } from '@bcos-ts/sdk/internal'
import { createEVM, type EVMResult, type Log } from '@ethereumjs/evm'
import { Address, ecrecover } from '@ethereumjs/util'

const CHAIN_ID = 31_337n
const GAS_MAX = 2n ** 24n

export async function ethereumTransport(): Promise<Transport> {
  const evm = await createEVM()
  const receipts = new Map<unknown, object>()
  const logs: Log[] = []
  const run = (from: Uint8Array, to: Uint8Array, data: Uint8Array): Promise<EVMResult> =>
    evm.runCall({
      caller: new Address(from),
      data,
      gasLimit: GAS_MAX,
      ...(to.length > 0 && { to: new Address(to) }),
    })

  async function call(request: unknown): Promise<string> {
    const { from = '', to = '', data = '' }: Record<string, string> = Object(request)
    await evm.stateManager.checkpoint()
    const { execResult } = await run(fromHex(from), fromHex(to), fromHex(data))
    await evm.stateManager.revert()
    if (execResult.exceptionError === undefined) return to0x(execResult.returnValue)
    throw new RpcError(
      'eth_call',
      3,
      `execution reverted: ${decodeErrorText(execResult.returnValue, standardSuite)}`,
    )
  }

  async function send(raw: unknown): Promise<string> {
    const list = decodeList(fromHex(String(raw)))
    const fields = [0, 1, 2, 3, 4, 5].map((index) => encodeBytes(list.bytes(index)))
    const hash = standardSuite.hash(encodeList([...fields, ...[CHAIN_ID, 0, 0].map(encodeInteger)]))
    const key = ecrecover(
      hash,
      bytesToBigInt(list.bytes(6)),
      list.bytes(7),
      list.bytes(8),
      CHAIN_ID,
    )
    if (Number(bytesToBigInt(list.bytes(0))) !== receipts.size)
      throw new RpcError('eth_sendRawTransaction', -32_000, 'wrong nonce')
    const { execResult, createdAddress } = await run(
      standardSuite.address(key),
      list.bytes(3),
      list.bytes(5),
    )
    logs.push(...(execResult.logs ?? []))
    const status = execResult.exceptionError === undefined ? '0x1' : '0x0'
    receipts.set(to0x(hash), { status, contractAddress: createdAddress?.toString() })
    return to0x(hash)
  }

  const methods: Readonly<Record<string, (first: unknown) => unknown>> = {
    eth_chainId: () => `0x${CHAIN_ID.toString(16)}`,
    eth_gasPrice: () => '0x7',
    eth_getTransactionCount: () => `0x${receipts.size.toString(16)}`,
    eth_estimateGas: (request) => call(request).then(() => `0x${GAS_MAX.toString(16)}`),
    eth_call: call,
    eth_sendRawTransaction: send,
    eth_getTransactionReceipt: (hash) => receipts.get(hash) ?? null,
    eth_getLogs: (filter) =>
      logs
        .filter(([, topics]) => topics.map(to0x).join() === String(Object(filter).topics))
        .map((log) => ({ data: to0x(log[2]) })),
  }
  let last: Promise<unknown> = Promise.resolve()
  return {
    request(method, [first]) {
      const answer = last.then(() => methods[method]?.(first))
      last = answer.catch(() => undefined)
      return answer
    },
    close: () => Promise.resolve(),
  }
}
