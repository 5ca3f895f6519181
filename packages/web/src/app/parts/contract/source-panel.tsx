import { messageOf } from '@bcos-ts/common/internal'
import { useMemo, useState } from 'preact/hooks'
import type { Compiled } from '../../compiler/compile.ts'
import { problemsIn } from '../../editor/problems.ts'
import { useChain } from '../../state/chain.ts'
import { useText } from '../../state/language.ts'
import { storedSources, storeSources } from '../../state/sources.ts'
import { Button } from '../buttons.tsx'
import { CodeEditor } from '../code-editor.tsx'
import { chosenEncoding, EncodingMenu } from '../encoding-menu.tsx'
import { Form, type FormValues, InputField } from '../form.tsx'
import { Panel } from '../layout.tsx'
import { FileList } from './file-list.tsx'

type Files = ReadonlyMap<string, string>
type Step = { readonly isBusy?: boolean; readonly problem?: string; readonly note?: string }

const FILES_MAX = 500
/** Browsers store about twice as many characters for a page. */
const CHARACTERS_MAX = 2_000_000

/** The Solidity files of this browser, and their compilation. */
export function SourcePanel({
  onCompiled,
}: {
  readonly onCompiled: (compiled: Compiled | undefined) => void
}) {
  const t = useText()
  const { suite, client } = useChain()
  const [files, setFiles] = useState(storedSources)
  // `turn` opens the editor anew, because an upload can replace the shown file.
  const [{ name, turn }, setShown] = useState(() => ({ name: [...files.keys()][0] ?? '', turn: 0 }))
  const [{ isBusy = false, problem = '', note }, setStep] = useState<Step>({})
  const problems = useMemo(
    () => problemsIn(problem).filter(({ unit }) => `/${unit}`.endsWith(`/${name}`)),
    [problem, name],
  )
  const show = (next: string): void => setShown({ name: next, turn: turn + 1 })
  const change = (next: Files): void => {
    setFiles(next)
    // What is deployed must be what is shown.
    onCompiled(undefined)
    if (!storeSources(next)) setStep({ problem: t('notStored') })
  }
  const compile = async (): Promise<void> => {
    setStep({ isBusy: true })
    onCompiled(undefined)
    try {
      const [{ compileFile }, chainId] = await Promise.all([
        import('../../compiler/compile.ts'),
        client.getEthereumChainId(),
      ])
      onCompiled(
        await compileFile(name, files, { suite: suite.name, hasEthereum: chainId !== undefined }),
      )
      setStep({})
    } catch (error) {
      setStep({ problem: messageOf(error) })
    }
  }
  return (
    <Panel title={t('source')}>
      <FileTools {...{ files, name, show, change, setStep }} />
      <div class="workbench">
        <FileList names={[...files.keys()]} current={name} onChoose={show} />
        <CodeEditor
          key={turn}
          label={t('sourceOf', { name })}
          text={files.get(name) ?? ''}
          problems={problems}
          onText={(text) => change(new Map(files).set(name, text))}
        />
      </div>
      <Button text={t('compile')} class="main" disabled={isBusy} onClick={compile} />
      <div role="status" class="outcome">
        {isBusy && <p class="empty">{t('compiling')}</p>}
        {note !== undefined && <p class="notice plain">{note}</p>}
        {problem !== '' && <pre class="notice bad">{problem}</pre>}
      </div>
    </Panel>
  )
}

interface ToolProps {
  readonly files: Files
  readonly name: string
  readonly show: (name: string) => void
  readonly change: (files: Files) => void
  readonly setStep: (step: Step) => void
}

function FileTools(props: ToolProps) {
  const t = useText()
  const { files, name, show, change } = props
  const add = ({ text, clear }: FormValues): void => {
    const typed = text('file')
      .trim()
      .replaceAll('\\', '/')
      .replace(/^\.?\//, '')
    const next = /\.sol$/i.test(typed) ? typed : `${typed}.sol`
    if (!files.has(next)) change(new Map(files).set(next, 'pragma solidity ^0.8.0;\n\n'))
    show(next)
    clear()
  }
  const remove = (): void => {
    if (!confirm(t('removeFileQuestion', { name }))) return
    const left = new Map([...files].filter(([file]) => file !== name))
    change(left)
    show([...left.keys()][0] ?? '')
  }
  return (
    <Form class="row" onSend={add}>
      <InputField label={t('newFile')} name="file" required placeholder="Token.sol" />
      <Button text={t('create')} />
      <EncodingMenu />
      <Upload {...props} isFolder={false} />
      <Upload {...props} isFolder />
      <Button text={t('removeFile')} disabled={files.size < 2} onClick={remove} />
    </Form>
  )
}

function Upload({
  files,
  show,
  change,
  setStep,
  isFolder,
}: ToolProps & { readonly isFolder: boolean }) {
  const t = useText()
  const take = async (input: HTMLInputElement): Promise<void> => {
    const { readUploads } = await import('../../compiler/uploads.ts')
    const found = await readUploads([...(input.files ?? [])], chosenEncoding())
    input.value = ''
    const [first] = found.keys()
    const next = new Map([...files, ...found])
    const replaced = [...found].filter(([name, text]) => (files.get(name) ?? text) !== text)
    if (first === undefined) return setStep({ problem: t('noSolidityFiles') })
    if (next.size > FILES_MAX || [...next.values()].join('').length > CHARACTERS_MAX) {
      return setStep({ problem: t('tooManySources', { n: FILES_MAX, characters: CHARACTERS_MAX }) })
    }
    const names = replaced.map(([name]) => name).join(', ')
    if (replaced.length > 0 && !confirm(t('replaceFilesQuestion', { names }))) return undefined
    setStep({ note: t('filesAdded', { n: found.size }) })
    change(next)
    return show(first)
  }
  return (
    <label class="upload">
      {t(isFolder ? 'uploadFolder' : 'uploadFiles')}
      <input
        class="hidden"
        type="file"
        multiple
        accept={isFolder ? undefined : '.sol'}
        ref={(input) => void input?.toggleAttribute('webkitdirectory', isFolder)}
        onChange={({ currentTarget }) => {
          take(currentTarget).catch((error: unknown) => setStep({ problem: messageOf(error) }))
        }}
      />
    </label>
  )
}
