import { decodeAnyTransaction } from '@bcos-ts/protocol/ethereum'
import { useChain } from '../../state/chain.ts'
import { useFormats, useText } from '../../state/language.ts'
import { orNothing } from '../../state/or-nothing.ts'
import { Facts, Panel } from '../layout.tsx'
import { AddressLink } from '../references.tsx'

const TYPES = { 0: 'legacy', 1: 'EIP-2930', 2: 'EIP-1559', 4: 'EIP-7702' } as const
const LISTED_MAX = 100

/** The signed fields that only Ethereum's transactions have. */
export function EthereumPanel({ raw }: { readonly raw: Uint8Array }) {
  const t = useText()
  const { number } = useFormats()
  const { suite } = useChain()
  const fields = orNothing(() => decodeAnyTransaction(raw, suite).ethereum)
  if (fields === undefined) return null
  const { type, chainId, accessList, authorizations } = fields
  const hasTip = type >= 2
  const links = (entries: readonly { readonly address: string }[]) =>
    entries.length > 0 && (
      <span class="list">
        {entries.slice(0, LISTED_MAX).map(({ address }, index) => (
          <AddressLink key={index} address={`0x${address}`} />
        ))}
        {entries.length > LISTED_MAX && t('andMore', { n: entries.length - LISTED_MAX })}
      </span>
    )
  return (
    <Panel title={t('ethereumTransaction')}>
      <Facts
        facts={[
          [t('ethereumType'), `${type} (${TYPES[type]})`],
          [t('ethereumChainId'), chainId === undefined ? t('everyChain') : String(chainId)],
          [t('ethereumNonce'), String(fields.nonce)],
          [t('ethereumGasLimit'), number(fields.gas)],
          [t(hasTip ? 'maxFeePerGas' : 'ethereumGasPrice'), `${number(fields.maxFeePerGas)} wei`],
          [t('maxPriorityFeePerGas'), hasTip && `${number(fields.maxPriorityFeePerGas)} wei`],
          [t('ethereumAccessList'), links(accessList)],
          [t('delegatedCode'), links(authorizations)],
        ]}
      />
    </Panel>
  )
}
