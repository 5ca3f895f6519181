import { QUICK_GUIDES } from './pages.ts'
import { describeSnippets } from './snippets.ts'

// Some of these have the option `tags: 'long'`.
describeSnippets(QUICK_GUIDES)
