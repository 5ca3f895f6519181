import { StreamLanguage, type StringStream } from '@codemirror/language'

const KEYWORDS = new Set(
  `abstract anonymous as assembly break calldata catch constant constructor continue contract delete do else emit enum error
  event external fallback false for from function global if immutable import indexed interface internal is let library mapping
  memory modifier new override payable pragma private public pure receive return returns revert storage struct super this
  transient true try type unchecked using var view virtual while`.split(/\s+/),
)
const TYPE = /^(?:address|bool|string|byte|bytes\d*|u?int\d*|u?fixed[\dx]*)$/

interface State {
  isInComment: boolean
}

function token(stream: StringStream, state: State): string | null {
  if (state.isInComment || stream.match('/*')) {
    state.isInComment = !stream.match(/^.*?\*\//)
    if (state.isInComment) stream.skipToEnd()
    return 'comment'
  }
  if (stream.match(/^\/\/.*/)) return 'comment'
  if (stream.match(/^(?:"(?:[^"\\]|\\.)*"?|'(?:[^'\\]|\\.)*'?)/)) return 'string'
  if (stream.match(/^\d[\w.]*/)) return 'number'
  if (stream.match(/^[\w$]+/)) {
    const word = stream.current()
    if (KEYWORDS.has(word)) return 'keyword'
    return TYPE.test(word) ? 'typeName' : null
  }
  stream.next()
  return null
}

/** Colours for words, texts, numbers and comments. */
export const solidity = StreamLanguage.define<State>({
  name: 'solidity',
  startState: () => ({ isInComment: false }),
  token,
  languageData: { commentTokens: { line: '//' } },
})
