import { useEffect, useMemo, useState } from 'preact/hooks'
import type { SessionAnswer } from '../../server/login.ts'
import { askServer, callServer } from '../net/server.ts'
import { Loading } from '../parts/layout.tsx'
import { firstLanguage, type Language, translator, WordingContext } from '../state/language.ts'
import { type Session, SessionContext } from '../state/session.ts'
import { store } from '../state/storage.ts'
import { Console } from './console.tsx'
import { LoginPage } from './login.tsx'
import { SetupPage } from './setup.tsx'

const OK = 200
/** How often the session is read again, so that the pages follow a changed role. The server applies the change at once. */
const SESSION_MS = 5000

type Stage =
  | { readonly type: 'starting'; readonly error?: unknown }
  | { readonly type: 'login'; readonly offer: SessionAnswer; readonly isRefused: boolean }
  | { readonly type: 'new' | 'open'; readonly session: Session }

/** Logs in, then shows the console. */
export function App({ token }: { readonly token: string | undefined }) {
  const [language, setLanguage] = useState(firstLanguage)
  const [stage, setStage] = useState<Stage>({ type: 'starting' })
  const wording = useMemo(() => ({ language, t: translator(language) }), [language])
  useEffect(() => {
    document.documentElement.lang = language === 'zh' ? 'zh-CN' : 'en'
  }, [language])
  const open = (linkToken?: string): void =>
    void stageOf(linkToken).then(setStage, (error: unknown) =>
      setStage({ type: 'starting', error }),
    )
  useEffect(() => open(token), [])
  useEffect(() => {
    if (stage.type !== 'starting' || stage.error === undefined) return undefined
    const timer = setTimeout(() => open(token), SESSION_MS)
    return () => clearTimeout(timer)
  }, [stage])
  useEffect(() => {
    if (stage.type !== 'open') return undefined
    const follow = (next: Stage): void => {
      if (next.type !== 'open' || JSON.stringify(next.session) !== JSON.stringify(stage.session))
        setStage(next)
    }
    // A failed reading of the session is ignored here: the pages report a console that does not answer.
    const timer = setInterval(
      () => document.hidden || void stageOf().then(follow, () => {}),
      SESSION_MS,
    )
    return () => clearInterval(timer)
  }, [stage])
  const choose = (next: Language): void => {
    store('language', next)
    setLanguage(next)
  }
  return (
    <WordingContext.Provider value={wording}>
      {stage.type === 'starting' && <Loading error={stage.error} />}
      {stage.type === 'login' && <LoginPage {...stage} onLanguage={choose} onOpen={() => open()} />}
      {'session' in stage && (
        <SessionContext.Provider value={stage.session}>
          {stage.type === 'new' && <SetupPage onLanguage={choose} onEnd={() => open()} />}
          {stage.type === 'open' && <Console onLanguage={choose} onLoggedOut={() => open()} />}
        </SessionContext.Provider>
      )}
    </WordingContext.Provider>
  )
}

/** Asks the server what to show: the login, the setup or the console. With the token of a link, it first logs in. */
async function stageOf(token?: string): Promise<Stage> {
  const isRefused = token !== undefined && (await askServer('login', { token })).status !== OK
  const offer = await callServer<SessionAnswer>('session')
  const { user, role, isNew } = offer
  if (user === null || role === null) return { type: 'login', offer, isRefused }
  return { type: isNew ? 'new' : 'open', session: { ...offer, user, role } }
}
