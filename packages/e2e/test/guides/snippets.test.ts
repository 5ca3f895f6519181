// @module-tag system
import { QUICK_GUIDES } from './pages.ts'
import { describeSnippets } from './snippets.ts'

describeSnippets(QUICK_GUIDES)
