import { useText } from '../../state/language.ts'

/** The files beside an editor, each with its folder. */
export function FileList(props: {
  readonly names: readonly string[]
  readonly current: string
  readonly onChoose: (name: string) => void
}) {
  const t = useText()
  const { names, current, onChoose } = props
  return (
    <ul class="files" aria-label={t('sourceFiles')}>
      {names.map((name) => {
        const at = name.lastIndexOf('/') + 1
        return (
          <li key={name}>
            <button
              type="button"
              title={name}
              aria-current={name === current}
              onClick={() => onChoose(name)}
            >
              <bdi>{name.slice(at)}</bdi> {at > 0 && <small>{name.slice(0, at - 1)}</small>}
            </button>
          </li>
        )
      })}
    </ul>
  )
}
