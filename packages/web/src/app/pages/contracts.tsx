import { messageOf } from '@bcos-ts/common'
import type { AbiItem } from '@bcos-ts/protocol/abi'
import { type AnyAbi, Contract } from '@bcos-ts/sdk'
import { useState } from 'preact/hooks'
import type { Compiled } from '../compiler/compile.ts'
import { askServer } from '../net/server.ts'
import { AddContractPanel } from '../parts/add-contract.tsx'
import { ArgumentFields } from '../parts/argument-fields.tsx'
import { CodeEditor } from '../parts/code-editor.tsx'
import { Form, type FormValues } from '../parts/form.tsx'
import { Field, PageTitle, Panel } from '../parts/layout.tsx'
import { AddressLink } from '../parts/references.tsx'
import { Table } from '../parts/table.tsx'
import { OutcomeText, useAction } from '../state/action.tsx'
import { argumentsOf } from '../state/arguments.ts'
import { useChain } from '../state/chain.ts'
import { forgetContract, keepContract, keptContracts } from '../state/kept-contracts.ts'
import { useText } from '../state/language.ts'
import { linkTo } from '../state/route.ts'
import { storedSources, storeSources } from '../state/sources.ts'

/** Writes, compiles and deploys contracts, and lists those that this browser knows. */
export function ContractsPage() {
  const t = useText()
  const chain = useChain()
  const [compiled, setCompiled] = useState<Compiled>()
  const [contracts, setContracts] = useState(() => keptContracts(chain))
  const refresh = (): void => setContracts(keptContracts(chain))
  return (
    <>
      <PageTitle title={t('contracts')} />
      <SourcePanel onCompiled={setCompiled} />
      {compiled !== undefined && <DeployPanel key={compiled.name} compiled={compiled} />}
      <Panel title={t('knownContracts')}>
        <Table
          label={t('knownContracts')}
          empty={t('noContracts')}
          columns={[
            { title: t('contractName') },
            { title: t('address') },
            { title: t('actions'), kind: 'action' },
          ]}
          rows={contracts.map(({ address, name }) => ({
            key: address,
            cells: [
              <bdi key="name">{name}</bdi>,
              <AddressLink key="address" address={address} />,
              <button
                key="forget"
                type="button"
                class="small"
                aria-label={`${t('forget')} ${name}`}
                onClick={() => {
                  forgetContract(chain, address)
                  refresh()
                }}
              >
                {t('forget')}
              </button>,
            ],
          }))}
        />
      </Panel>
      <AddContractPanel onAdded={refresh} />
    </>
  )
}

type Step = { readonly isBusy: boolean; readonly problem: string }

function SourcePanel({
  onCompiled,
}: {
  readonly onCompiled: (compiled: Compiled | undefined) => void
}) {
  const t = useText()
  const { suite, client } = useChain()
  const [files, setFiles] = useState(storedSources)
  const [name, setName] = useState(() => [...storedSources().keys()][0] ?? '')
  const [step, setStep] = useState<Step>({ isBusy: false, problem: '' })
  const change = (next: ReadonlyMap<string, string>): void => {
    setFiles(next)
    if (!storeSources(next)) setStep({ isBusy: false, problem: t('notStored') })
  }
  const compile = async (): Promise<void> => {
    setStep({ isBusy: true, problem: '' })
    onCompiled(undefined)
    try {
      const hasEthereum = (await client.getEthereumChainId()) !== undefined
      onCompiled(await compileFile(name, files, { suite: suite.name, hasEthereum }))
      setStep({ isBusy: false, problem: '' })
    } catch (error) {
      setStep({ isBusy: false, problem: messageOf(error) })
    }
  }
  return (
    <Panel title={t('source')}>
      <FilePicker {...{ files, name, setName, change }} />
      <CodeEditor
        label={t('sourceOf', { name })}
        text={files.get(name) ?? ''}
        onText={(text) => change(new Map(files).set(name, text))}
      />
      <button type="button" class="main" disabled={step.isBusy} onClick={() => void compile()}>
        {t('compile')}
      </button>
      <div role="status" class="outcome">
        {step.isBusy && <p class="empty">{t('compiling')}</p>}
        {step.problem !== '' && <pre class="notice bad">{step.problem}</pre>}
      </div>
    </Panel>
  )
}

async function compileFile(
  main: string,
  files: ReadonlyMap<string, string>,
  target: { readonly suite: 'standard' | 'guomi'; readonly hasEthereum: boolean },
): Promise<Compiled> {
  const [{ compile, sourcesFor }, { body }] = await Promise.all([
    import('../compiler/compile.ts'),
    askServer('sources'),
  ])
  const included: Readonly<Record<string, string>> =
    typeof body === 'object' && body !== null ? { ...body } : {}
  const all = new Map([...Object.entries(included), ...files])
  return compile({ main, sources: sourcesFor(main, all), ...target })
}

function FilePicker(props: {
  readonly files: ReadonlyMap<string, string>
  readonly name: string
  readonly setName: (name: string) => void
  readonly change: (files: ReadonlyMap<string, string>) => void
}) {
  const t = useText()
  const { files, name, setName, change } = props
  const add = ({ text, clear }: FormValues): void => {
    const typed = text('file').trim()
    const next = typed.endsWith('.sol') ? typed : `${typed}.sol`
    if (!files.has(next)) change(new Map(files).set(next, 'pragma solidity ^0.8.0;\n\n'))
    setName(next)
    clear()
  }
  const remove = (): void => {
    const left = new Map([...files].filter(([file]) => file !== name))
    change(left)
    setName([...left.keys()][0] ?? '')
  }
  return (
    <Form class="row" onSend={add}>
      <Field label={t('file')}>
        <select value={name} onChange={({ currentTarget }) => setName(currentTarget.value)}>
          {[...files.keys()].map((one) => (
            <option key={one}>{one}</option>
          ))}
        </select>
      </Field>
      <button type="button" disabled={files.size < 2} onClick={remove}>
        {t('remove')}
      </button>
      <Field label={t('newFile')}>
        <input name="file" required placeholder="Token.sol" autoComplete="off" />
      </Field>
      <button type="submit">{t('create')}</button>
    </Form>
  )
}

const isConstructor = (item: AnyAbi[number]): item is AbiItem => item.type === 'constructor'

function DeployPanel({ compiled }: { readonly compiled: Compiled }) {
  const t = useText()
  const chain = useChain()
  const action = useAction()
  const { name, abi, code, needsLibraries } = compiled
  const inputs = abi.find(isConstructor)?.inputs ?? []
  const isDeployable = code.length > 0 && !needsLibraries
  const deploy = ({ texts }: FormValues): void => {
    void action.run(async (account) => {
      const { client } = chain
      const args = argumentsOf(inputs, texts('argument'))
      const contract = await Contract.deploy({ client, account, abi }, code, args)
      const address = `0x${contract.address}`
      keepContract(chain, { address, name, abi })
      location.hash = linkTo(chain.groupId, 'contract', address)
      return { isGood: true, text: address }
    })
  }
  return (
    <Panel title={t('deployContract', { name })}>
      <p>{t('codeBytes', { n: code.length })}</p>
      {!isDeployable && <p class="notice warning">{t('notDeployable')}</p>}
      {isDeployable && (
        <Form class="stack" onSend={deploy}>
          <ArgumentFields inputs={inputs} />
          <button type="submit" class="main" disabled={action.isBusy}>
            {t('deploy')}
          </button>
        </Form>
      )}
      <OutcomeText action={action} />
    </Panel>
  )
}
