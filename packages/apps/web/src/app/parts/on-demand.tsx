import type { ComponentType, FunctionComponent } from 'preact'
import { useAnswer } from '../state/use-answer.ts'
import { Loading } from './layout.tsx'

/** A component whose code is loaded when it is first shown. */
export function onDemand<TProps extends object>(
  load: () => Promise<ComponentType<TProps>>,
): FunctionComponent<TProps> {
  let Loaded: ComponentType<TProps> | undefined
  return function OnDemand(props) {
    const { error } = useAnswer(async () => void (Loaded ??= await load()), [])
    return Loaded === undefined ? <Loading error={error} isQuiet /> : <Loaded {...props} />
  }
}
