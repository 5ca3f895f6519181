/**
 * CodeMirror for Solidity.
 * @module
 */
import { defaultKeymap, history, historyKeymap } from '@codemirror/commands'
import {
  bracketMatching,
  HighlightStyle,
  indentUnit,
  syntaxHighlighting,
} from '@codemirror/language'
import { lintGutter, setDiagnostics } from '@codemirror/lint'
import { EditorState } from '@codemirror/state'
import { EditorView, highlightSpecialChars, keymap, lineNumbers } from '@codemirror/view'
import { tags } from '@lezer/highlight'
import { solidity } from './solidity.ts'

/** An error of the compiler. Lines and columns start at 1. */
export interface SourceProblem {
  readonly unit: string
  readonly line: number
  readonly column: number
  readonly message: string
}

export interface Editor {
  /** Marks the compiler's errors in the source, and scrolls to the first. */
  showProblems(problems: readonly SourceProblem[]): void
  close(): void
}

interface EditorInit {
  readonly label: string
  readonly text: string
  readonly onChange: ((text: string) => void) | undefined
}

const THEME = EditorView.theme({
  '&': {
    maxHeight: '32rem',
    border: '1px solid var(--field)',
    borderRadius: '0.4rem',
    overflow: 'hidden',
  },
  '&.cm-focused': { outline: '2px solid var(--accent)' },
  '.cm-scroller': { font: '0.87rem/1.55 var(--mono)' },
  '.cm-content': { minHeight: '10rem', caretColor: 'var(--text)' },
  '.cm-gutters': { color: 'var(--quiet)', background: 'var(--raised)', border: 'none' },
  '.cm-tooltip': { color: 'var(--text)', background: 'var(--raised)' },
  '.cm-specialChar': { color: 'var(--bad)' },
})

const COLOURS = HighlightStyle.define([
  { tag: tags.keyword, color: 'light-dark(#7b2fa0, #d5a5f0)' },
  { tag: tags.typeName, color: 'var(--accent)' },
  { tag: tags.string, color: 'var(--good)' },
  { tag: tags.number, color: 'var(--warning)' },
  { tag: tags.comment, color: 'var(--quiet)', fontStyle: 'italic' },
])

/** Characters that reorder text or have no width. They could make a source read as another. */
const INVISIBLE = /[\u200B-\u200F\u202A-\u202E\u2060-\u2069]/

export function openEditor(place: HTMLElement, { label, text, onChange }: EditorInit): Editor {
  // In a shadow root, CodeMirror constructs its style sheets. Elsewhere it adds a style element, which this page's Content Security Policy
  // forbids.
  const root = place.shadowRoot ?? place.attachShadow({ mode: 'open' })
  const view = new EditorView({
    root,
    parent: root,
    doc: text,
    extensions: [
      lineNumbers(),
      onChange === undefined ? [] : lintGutter(),
      highlightSpecialChars({ addSpecialChars: INVISIBLE }),
      history(),
      bracketMatching(),
      keymap.of([...defaultKeymap, ...historyKeymap]),
      indentUnit.of('    '),
      solidity,
      syntaxHighlighting(COLOURS),
      THEME,
      // Long lines are wrapped, because a reader would overlook code far to the right.
      EditorView.lineWrapping,
      EditorState.readOnly.of(onChange === undefined),
      EditorView.contentAttributes.of({ 'aria-label': label, tabindex: '0' }),
      EditorView.updateListener.of(({ docChanged, state }) => {
        if (docChanged) onChange?.(state.doc.toString())
      }),
    ],
  })
  return { showProblems: (problems) => showProblems(view, problems), close: () => view.destroy() }
}

function showProblems(view: EditorView, problems: readonly SourceProblem[]): void {
  const { doc } = view.state
  const marks = problems.map(({ line, column, message }) => {
    const { from, to } = doc.line(Math.min(Math.max(line, 1), doc.lines))
    return { from: Math.min(from + column - 1, to), to, severity: 'error', message } as const
  })
  const scrolling = marks
    .slice(0, 1)
    .map(({ from }) => ({ effects: EditorView.scrollIntoView(from) }))
  view.dispatch(setDiagnostics(view.state, marks), ...scrolling)
}
