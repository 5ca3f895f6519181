import { recordOf } from '@bcos-ts/common'
import { useChain } from './chain.ts'
import { useAnswer } from './use-answer.ts'

/** Whether the selected group has the extension `documents`. */
export function useHasDocuments(): boolean {
  const { client } = useChain()
  const { value, error } = useAnswer(() => client.request('getExtensions'), [client])
  return error === undefined && recordOf(recordOf(value)['documents'])['isOn'] === true
}
