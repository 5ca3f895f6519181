import { Details } from './details.tsx'
import { List } from './list.tsx'

export const PAGES = { Details, List }
