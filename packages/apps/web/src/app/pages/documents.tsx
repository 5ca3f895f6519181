import { Loading } from '../parts/layout.tsx'
import type { PageProps } from '../state/route.ts'
import { useAnswer } from '../state/use-answer.ts'

/** The page with the list of documents, or with the document of a number. Few groups have documents, so the code loads on demand. */
export function DocumentsPage({ args: [position] }: PageProps) {
  const { value: parts, error } = useAnswer(() => import('../parts/documents/pages.ts'), [])
  if (parts === undefined) return <Loading error={error} />
  return position === undefined ? <parts.List /> : <parts.Details position={Number(position)} />
}
