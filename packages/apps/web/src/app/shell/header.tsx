import type { ComponentChildren } from 'preact'
import { useContext, useEffect, useRef, useState } from 'preact/hooks'
import { Button } from '../parts/buttons.tsx'
import { optionsOf } from '../parts/form.tsx'
import { useChain } from '../state/chain.ts'
import { useIsNodeSilent } from '../state/freshness.ts'
import { isStopped } from '../state/group-state.ts'
import { type Language, useFormats, useLanguage, useText } from '../state/language.ts'
import { groupName } from '../state/names.ts'
import { linkTo } from '../state/route.ts'
import { useSession } from '../state/session.ts'
import { useSigner } from '../state/signer.tsx'
import { isText, readStored, store } from '../state/storage.ts'
import { LiveContext, useRepeatedAnswer } from '../state/use-answer.ts'
import { SearchField } from './search.tsx'

/** Screen readers announce new blocks at most this often. */
const ANNOUNCE_MS = 20_000
const STATE_MS = 4000

export function Header(props: {
  readonly setLive: (isLive: boolean) => void
  readonly onLanguage: (language: Language) => void
  readonly onLogout: () => void
}) {
  const t = useText()
  const language = useLanguage()
  const isLive = useContext(LiveContext)
  const { setLive, onLanguage, onLogout } = props
  const { groupId, groups, names } = useChain()
  const { account, lock } = useSigner()
  // Users of a login link or of the company login have no password to change. Their names contain `(` or `:`.
  const hasOwnPassword = /^[^:(]+$/.test(useSession().user)
  return (
    <header class="top">
      <a class="brand" href={linkTo(groupId, '')} aria-label="bcos-ts">
        <img src="./icon.svg" alt="" width="24" height="24" /> <span>bcos-ts</span>
      </a>
      <select
        aria-label={t('group')}
        value={groupId}
        onChange={({ currentTarget }) => {
          location.hash = linkTo(Number(currentTarget.value), '')
        }}
      >
        {optionsOf(groups, (one) => groupName(names, one, t))}
      </select>
      <SearchField />
      <Height />
      <div class="tools">
        {account !== undefined && (
          <Button text={t('lock')} onClick={lock} title={`0x${account.address}`} />
        )}
        <Button
          text={language === 'zh' ? 'English' : '中文'}
          lang={language === 'zh' ? 'en' : 'zh-CN'}
          onClick={() => onLanguage(language === 'zh' ? 'en' : 'zh')}
        />
        <UserMenu>
          <Button text={t('pause')} aria-pressed={!isLive} onClick={() => setLive(!isLive)} />
          <ThemeButton />
          {hasOwnPassword && (
            <Button
              text={t('changePassword')}
              onClick={() => (location.hash = linkTo(groupId, 'password'))}
            />
          )}
          <Button text={t('logout')} onClick={onLogout} />
        </UserMenu>
      </div>
    </header>
  )
}

/** Who is logged in, and for which organisation. */
function UserMenu({ children }: { readonly children: ComponentChildren }) {
  const t = useText()
  const { user } = useSession()
  const organisation = useChain().names.organisations.find(({ isSelf }) => isSelf)?.displayName
  return (
    <details class="menu">
      <summary>
        <bdi>{user || t('userMenu')}</bdi>
        {organisation !== undefined && (
          <small>
            {' '}
            · <bdi>{organisation}</bdi>
          </small>
        )}
      </summary>
      <div onClick={({ currentTarget }) => currentTarget.parentElement?.removeAttribute('open')}>
        {children}
      </div>
    </details>
  )
}

/** The newest block, or why there is no new one. */
function Height() {
  const isNodeDown = useIsNodeSilent()
  const t = useText()
  const { number } = useFormats()
  const chain = useChain()
  const { client, groupId, height } = chain
  const stop = useRepeatedAnswer(() => isStopped(chain), [client], STATE_MS, [
    chain.allianceView.value,
  ])
  const latest = useRef(height)
  latest.current = height
  const [announced, setAnnounced] = useState(height)
  useEffect(() => {
    const timer = setInterval(() => setAnnounced(latest.current), ANNOUNCE_MS)
    return () => clearInterval(timer)
  }, [])
  if (isNodeDown || stop.value === true) {
    return (
      <a class="height bad" href={linkTo(groupId, 'problems')}>
        {isNodeDown ? t('nodeDown') : t('groupStopped')}
      </a>
    )
  }
  if (height < 0) return null
  return (
    <>
      <span class="height" aria-hidden="true">
        {t('blockNumber', { n: height })}
      </span>
      <span class="hidden" role="status">
        {announced >= 0 && t('newestBlock', { n: number(announced) })}
      </span>
    </>
  )
}

/** Switches between the light and the dark theme. The theme follows the system until the user chooses. */
function ThemeButton() {
  const t = useText()
  const [theme, setTheme] = useState(() => readStored('theme', isText) ?? '')
  useEffect(() => {
    document.documentElement.dataset['theme'] = theme
  }, [theme])
  const isDark =
    theme === '' ? matchMedia('(prefers-color-scheme: dark)').matches : theme === 'dark'
  const change = (): void => {
    const next = isDark ? 'light' : 'dark'
    store('theme', next)
    setTheme(next)
  }
  return <Button text={isDark ? t('light') : t('dark')} onClick={change} />
}
