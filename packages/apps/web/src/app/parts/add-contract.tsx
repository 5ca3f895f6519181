import { parseAbi } from '@bcos-ts/protocol/abi'
import { Cns } from '@bcos-ts/sdk'
import { disputeOfName } from '@bcos-ts/sdk/internal'
import { useTask } from '../state/action.tsx'
import { type Chain, useChain } from '../state/chain.ts'
import { keepContract, type KeptContract } from '../state/kept-contracts.ts'
import { useText } from '../state/language.ts'
import { useReader } from '../state/signer.tsx'
import { Button } from './buttons.tsx'
import { Form, type FormValues, InputField } from './form.tsx'
import { Field, Panel } from './layout.tsx'

/** Adds a contract that another user has deployed: by its name on the chain, or by its ABI. */
export function AddContractPanel({
  address,
  onAdded,
}: {
  /** The contract's address, if the panel is on the page of an address. */
  readonly address?: string
  readonly onAdded?: () => void
}) {
  const t = useText()
  const chain = useChain()
  const reader = useReader()
  const { outcome, run } = useTask()
  const add = (values: FormValues): Promise<void> =>
    run(async () => {
      const text = (name: string): string => values.text(name).trim()

      const cns = new Cns({ client: chain.client, account: reader })
      const found =
        text('abi') === '' ? await registered(chain, cns, text('name')) : typed(text, address)
      if (found === undefined) throw new Error(t('notRegistered'))
      keepContract(chain, found)
      values.clear()
      onAdded?.()
    })
  return (
    <Panel title={t('addContract')}>
      <p>{t('addContractText')}</p>
      <details>
        <summary>{t('showForm')}</summary>
        <Form class="stack" onSend={add}>
          <InputField label={t('contractName')} name="name" required />
          {address === undefined && (
            <Field label={t('address')} hint={t('withAbi')}>
              <input name="address" pattern="0x[0-9a-fA-F]{40}" autoComplete="off" />
            </Field>
          )}
          <Field label="ABI" hint={t('abiHint')}>
            <textarea name="abi" rows={3} spellcheck={false} />
          </Field>
          <p role="alert" class="bad">
            {outcome?.isGood === false && outcome.text}
          </p>
          <Button text={t('add')} />
        </Form>
      </details>
    </Panel>
  )
}

function typed(text: (name: string) => string, address: string | undefined): KeptContract {
  return {
    name: text('name'),
    address: (address ?? text('address')).toLowerCase(),
    abi: parseAbi(text('abi')),
  }
}

/** The newest version under a name of the contract name service. */
async function registered(
  { client, names }: Chain,
  cns: Cns,
  name: string,
): Promise<KeptContract | undefined> {
  const entries = await cns.selectByName(name)
  const dispute = await disputeOfName(client, names.organisations, entries)
  if (dispute !== undefined) throw new Error(`${name}: ${dispute}; give the address and the ABI`)
  const entry = entries.at(-1)
  return entry && { name, address: entry.address.toLowerCase(), abi: parseAbi(entry.abi) }
}
