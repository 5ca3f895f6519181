import { to0x } from '@bcos-ts/common'
import type { IndexedTransfer } from '@bcos-ts/protocol/internal/ports'
import { NativeContract, type TransactionReceipt } from '@bcos-ts/sdk'
import { useChain } from '../../state/chain.ts'
import { useContract } from '../../state/contracts.ts'
import { decodeCall } from '../../state/decoding.ts'
import { useText } from '../../state/language.ts'
import { useReader } from '../../state/signer.tsx'
import { useShowsDocuments } from '../../state/unlock.tsx'
import { useAnswer } from '../../state/use-answer.ts'
import { UnlockBar } from '../auditor-key.tsx'
import { Loading } from '../layout.tsx'
import { onDemand } from '../on-demand.tsx'
import { DOCUMENTS, REGISTERS, TransactionSentence, useTransfersOf } from './sentence.tsx'

const DocumentById = onDemand(async () => (await import('../business/document.tsx')).DocumentById)

/** The sentence of a transaction, and the document that it concerns. */
export function Headline({ receipt }: { readonly receipt: TransactionReceipt }) {
  const t = useText()
  const { transfers, error } = useTransfersOf(receipt)
  const invoice = useInvoice(receipt, transfers ?? [])
  const document = invoice ?? receipt.logs.find(({ address }) => address === DOCUMENTS)?.topics[1]
  const showsDocuments = useShowsDocuments()
  const hasSecrets = document !== undefined || transfers?.some((one) => one.encryptedAmount)
  return (
    <>
      <div class="panel headline">
        <p>
          {transfers === undefined && error === undefined ? (
            '…'
          ) : (
            <TransactionSentence receipt={receipt} transfers={transfers ?? []} />
          )}
        </p>
        {document !== undefined && showsDocuments && (
          <div class="list">
            <span class="note">{t(invoice === undefined ? 'document' : 'invoice')}</span>
            <DocumentById id={typeof document === 'string' ? document : to0x(document)} />
          </div>
        )}
      </div>
      <Loading error={error} isQuiet />
      {hasSecrets === true && <UnlockBar />}
    </>
  )
}

/** The id of the invoice of the receivable that a transaction has created, confirmed or moved. */
function useInvoice(
  receipt: TransactionReceipt,
  transfers: readonly IndexedTransfer[],
): string | undefined {
  const [{ client, suite }, account] = [useChain(), useReader()]
  const moved = transfers.find(({ tokenId }) => tokenId !== null)
  const register = moved?.token ?? receipt.to
  const contract = useContract(register)
  const call = decodeCall(contract?.abi, receipt.input, suite)
  const number = moved?.tokenId ?? (call?.item.name === 'confirm' ? String(call.values[0]) : '')
  const signature = REGISTERS.get(contract?.name)
  return useAnswer(async () => {
    if (signature === undefined || number === '') return undefined
    const claim = await new NativeContract({ client, account }, register.slice(2)).read({
      signature,
      values: [BigInt(number)],
      outputs: ['address', 'address', 'bytes32', 'bool'],
    })
    return String(claim[2])
  }, [signature, register, number]).value
}
