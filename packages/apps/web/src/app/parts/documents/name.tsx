import type { ListedDocument } from '@bcos-ts/sdk'
import { useShowsDocuments } from '../../state/unlock.tsx'
import { DocumentById } from '../business/document.tsx'

/** The name of a document that this node has, for a user who has unlocked it. */
export function DocumentName({ id, copy }: Pick<ListedDocument, 'id' | 'copy'>) {
  return useShowsDocuments() && copy === 'here' ? <DocumentById id={id} /> : null
}
