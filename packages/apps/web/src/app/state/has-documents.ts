import { useChain } from './chain.ts'
import { useAnswer } from './use-answer.ts'

/** The clients whose group is known to have the extension `documents`. An extension stays on, so later pages need not wait for the answer. */
const known = new WeakSet<object>()

/** Whether the selected group has the extension `documents`. */
export function useHasDocuments(): boolean {
  const { client } = useChain()
  useAnswer(async () => {
    const { documents } = await client.getExtensions()
    if (documents?.isOn === true) known.add(client)
  }, [client])
  return known.has(client)
}
