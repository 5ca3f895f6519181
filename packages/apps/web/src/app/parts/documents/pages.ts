export { Details } from './details.tsx'
export { List } from './list.tsx'
