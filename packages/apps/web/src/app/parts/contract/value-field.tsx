/**
 * The coins that a payable function or constructor gets. Only groups with the extension `ethereum` have any.
 * @module
 */
import type { AbiItem } from '@bcos-ts/protocol/abi'
import { parseAmount, type SigningAccount } from '@bcos-ts/sdk/internal'
import { useChain } from '../../state/chain.ts'
import { useText } from '../../state/language.ts'
import { useAnswer } from '../../state/use-answer.ts'
import { CheckedInput } from '../argument-fields.tsx'
import type { FormValues } from '../form.tsx'
import { Field } from '../layout.tsx'

const DECIMALS = 18
/** Matches an empty text, or an amount that needs neither rounding nor a guess. */
const AMOUNT = /^(?:\d{1,40}(?:\.\d{1,18})?)?$/

export function ValueField({ item }: { readonly item: AbiItem | undefined }) {
  return item?.stateMutability === 'payable' ? <CoinField /> : null
}

function CoinField() {
  const [t, { client }] = [useText(), useChain()]
  const chainId = useAnswer(() => client.getEthereumChainId(), [client]).value
  if (chainId === undefined) return null
  const check = (text: string) => (AMOUNT.test(text.trim()) ? '' : t('expectedAmount'))
  return (
    <Field label={t('coinValue')} hint={t('inCoins')}>
      <CheckedInput name="coins" size={20} check={check} />
    </Field>
  )
}

/** Wraps an account so that its transactions carry the coins typed into the form. */
export function withCoins(account: SigningAccount, { text }: FormValues): SigningAccount {
  const value = parseAmount(text('coins'), DECIMALS) ?? 0n
  return value === 0n ? account : { ...account, sign: (all) => account.sign({ ...all, value }) }
}
