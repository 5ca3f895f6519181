import { messageOf } from '@bcos-ts/common/internal'
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks'
import type { Compiled } from '../../compiler/compile.ts'
import { problemsIn } from '../../editor/problems.ts'
import { useChain } from '../../state/chain.ts'
import { useText } from '../../state/language.ts'
import { editSources, type SourceEdits, storedSources, useSources } from '../../state/sources.ts'
import { Button, TaskButton } from '../buttons.tsx'
import { CodeEditor } from '../code-editor.tsx'
import { chosenEncoding, EncodingMenu } from '../encoding-menu.tsx'
import { Form, type FormValues, InputField } from '../form.tsx'
import { Panel } from '../layout.tsx'
import { FileList } from './file-list.tsx'

type Files = ReadonlyMap<string, string>
type Step = { readonly isBusy?: boolean; readonly problem?: string; readonly note?: string }

const FILES_MAX = 500
/** The most characters of all source files together. Browsers store about twice as many for a page. */
const CHARACTERS_MAX = 2_000_000

/**
 * The source files and the one that is shown. `editor` has what the editor shows; a new `turn` reopens the editor, because an upload or
 * another tab can replace the file.
 */
function useShownFile() {
  const files = useSources()
  const [chosen, show] = useState('')
  const name = files.has(chosen) ? chosen : ([...files.keys()][0] ?? '')
  const text = files.get(name) ?? ''
  const editor = useRef({ name, text, turn: 0 })
  if (editor.current.name !== name || editor.current.text !== text)
    editor.current = { name, text, turn: editor.current.turn + 1 }
  return { files, name, show, editor }
}

/** The Solidity files of this browser, and their compilation. */
export function SourcePanel({
  onCompiled,
}: {
  readonly onCompiled: (compiled: Compiled | undefined) => void
}) {
  const t = useText()
  const { suite, client } = useChain()
  const { files, name, show, editor } = useShownFile()
  // Each change of the sources drops the compiled result, because what is deployed must be what is shown.
  const edition = useRef(0)
  useLayoutEffect(() => {
    edition.current += 1
    onCompiled(undefined)
  }, [files, name])
  const [{ isBusy = false, problem = '', note }, setStep] = useState<Step>({})
  const problems = useMemo(
    () => problemsIn(problem).filter(({ unit }) => `/${unit}`.endsWith(`/${name}`)),
    [problem, name],
  )
  const change = (edits: SourceEdits): void => {
    if (!editSources(edits)) setStep({ problem: t('notStored') })
  }
  const type = (typed: string): void => {
    editor.current.text = typed
    change([[name, typed]])
  }
  const compile = async (): Promise<void> => {
    const compiledEdition = edition.current
    setStep({ isBusy: true })
    onCompiled(undefined)
    try {
      const [{ compileFile }, chainId] = await Promise.all([
        import('../../compiler/compile.ts'),
        client.getEthereumChainId(),
      ])
      const target = { suite: suite.name, hasEthereum: chainId !== undefined }
      const compiled = await compileFile(name, files, target)
      if (edition.current !== compiledEdition) return setStep({ note: t('sourceChanged') })
      onCompiled(compiled)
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
          key={editor.current.turn}
          label={t('sourceOf', { name })}
          text={editor.current.text}
          problems={problems}
          onText={type}
        />
      </div>
      <TaskButton task={{ isBusy }} text={t('compile')} class="main" onClick={compile} />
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
  readonly change: (edits: SourceEdits) => void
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
    if (!files.has(next)) change([[next, 'pragma solidity ^0.8.0;\n\n']])
    show(next)
    clear()
  }
  const remove = (): void => {
    if (confirm(t('removeFileQuestion', { name }))) change([[name, undefined]])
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

function Upload({ show, change, setStep, isFolder }: ToolProps & { readonly isFolder: boolean }) {
  const t = useText()
  const take = async (input: HTMLInputElement): Promise<void> => {
    const { readUploads } = await import('../../compiler/uploads.ts')
    const found = await readUploads([...(input.files ?? [])], chosenEncoding())
    input.value = ''
    const files = storedSources()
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
    change(found)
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
