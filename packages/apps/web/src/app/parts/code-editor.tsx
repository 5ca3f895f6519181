import { useEffect, useRef } from 'preact/hooks'
import type { Editor, SourceProblem } from '../editor/editor.ts'
import { useAnswer } from '../state/use-answer.ts'
import { Loading } from './layout.tsx'

const NO_PROBLEMS: readonly SourceProblem[] = []

/** An editor for Solidity, whose code is loaded on first use. Without `onText` it only shows. The tab key leaves it. */
export function CodeEditor(props: {
  readonly label: string
  /** The text that the editor starts with. To show another text, give the editor a new `key`. */
  readonly text: string
  readonly onText?: (text: string) => void
  readonly problems?: readonly SourceProblem[]
}) {
  const { label, text, onText, problems = NO_PROBLEMS } = props
  const place = useRef<HTMLDivElement>(null)
  const editor = useRef<Editor>(undefined)
  const listener = useRef(onText)
  listener.current = onText
  const { value: loaded, error } = useAnswer(() => import('../editor/editor.ts'), [])
  useEffect(() => {
    if (loaded === undefined || place.current === null) return undefined
    const onChange = onText && ((next: string) => listener.current?.(next))
    const opened = loaded.openEditor(place.current, { label, text, onChange })
    editor.current = opened
    return () => opened.close()
  }, [loaded, label])
  useEffect(() => editor.current?.showProblems(problems), [loaded, problems])
  return (
    <div>
      {loaded === undefined && <Loading error={error} />}
      <div ref={place} />
    </div>
  )
}
