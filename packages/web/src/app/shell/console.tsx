import { Client } from '@bcos-ts/sdk'
import { useMemo, useState } from 'preact/hooks'
import type { Names } from '../../server/names.ts'
import { alliance } from '../net/alliance.ts'
import { PageTransport } from '../net/page-transport.ts'
import { askServer, callServer } from '../net/server.ts'
import { Loading, PageTitle } from '../parts/layout.tsx'
import { SignerDialog } from '../parts/signer-dialog.tsx'
import { type Chain, ChainContext, type ChainFacts, loadFacts } from '../state/chain.ts'
import { type Language, useText } from '../state/language.ts'
import { LateOutcomes } from '../state/late-outcomes.tsx'
import { firstGroup } from '../state/names.ts'
import { useRoute } from '../state/route.ts'
import { useSession } from '../state/session.ts'
import { SignerProvider } from '../state/signer.tsx'
import { UnlockProvider } from '../state/unlock.tsx'
import { type Answer, LiveContext, usePeriodic, useRepeatedAnswer } from '../state/use-answer.ts'
import { Header } from './header.tsx'
import { CurrentPage, Navigation } from './navigation.tsx'

const POLL_MS = 1000
/** New groups and neighbours appear after this time. */
const FACTS_MS = 5000
const ALLIANCE_MS = 3000

interface ConsoleProps {
  readonly onLanguage: (language: Language) => void
  readonly onLoggedOut: () => void
}

/** Everything behind the login. */
export function Console(props: ConsoleProps) {
  const { onLoggedOut } = props
  const [isLive, setLive] = useState(true)
  const client = useMemo(() => new Client({ transport: new PageTransport(onLoggedOut) }), [])
  const facts = useRepeatedAnswer(() => loadFacts(client), [], FACTS_MS)
  const names = useRepeatedAnswer(() => callServer<Names>('names'), [], FACTS_MS)
  if (facts.value === undefined || names.value === undefined)
    return <Loading error={facts.error ?? names.error} />
  const known = { ...facts.value, names: names.value, reloadNames: names.reload }
  return (
    <LiveContext.Provider value={isLive}>
      <UnlockProvider>
        <Frame {...props} {...{ client, known, setLive }} error={facts.error} />
      </UnlockProvider>
    </LiveContext.Provider>
  )
}

interface FrameProps extends ConsoleProps {
  readonly client: Client
  readonly known: ChainFacts & Pick<Chain, 'names' | 'reloadNames'>
  readonly error: unknown
  readonly setLive: (isLive: boolean) => void
}

/** The pages of one group with their surroundings. */
function Frame(props: FrameProps) {
  const { hasAlliance } = useSession()
  const { onLanguage, onLoggedOut, known, setLive } = props
  const t = useText()
  const route = useRoute()
  const asked = known.groups.find((id) => String(id) === route.group)
  const isMissing = asked === undefined && route.group !== ''
  const groupId = asked ?? firstGroup(known.names, known.groups) ?? 1
  const client = props.client.group(groupId)
  const { height, error } = useHeight(client)
  const allianceView = useAgent(hasAlliance, () => alliance.view())
  const inbox = useAgent(hasAlliance, () => alliance.inbox())
  const chain: Chain = { ...known, client, groupId, height, hasAlliance, allianceView, inbox }
  const logOut = async (): Promise<void> => {
    await askServer('logout', {})
    onLoggedOut()
  }
  return (
    <ChainContext.Provider value={chain}>
      <SignerProvider>
        <a class="skip" href="#content" onClick={skipToContent}>
          {t('skip')}
        </a>
        <Header
          {...{ setLive, onLanguage }}
          isNodeDown={error !== undefined}
          onLogout={() => void logOut()}
        />
        <Navigation route={route} />
        <main id="content" tabIndex={-1}>
          <Loading error={error ?? props.error} isQuiet />
          {isMissing && <PageTitle title={t('noSuchGroup', { name: route.group })} />}
          {!isMissing && height >= 0 && <CurrentPage route={route} />}
          <LateOutcomes />
        </main>
        <SignerDialog />
      </SignerProvider>
    </ChainContext.Provider>
  )
}

/** Asks the agent regularly. */
function useAgent<T>(hasAlliance: boolean, ask: () => Promise<T>): Answer<T | undefined> {
  return useRepeatedAnswer(async () => (hasAlliance ? ask() : undefined), [], ALLIANCE_MS)
}

/** The address contains the page, so the link cannot use it. */
function skipToContent(event: Event): void {
  event.preventDefault()
  document.querySelector<HTMLElement>('#content')?.focus()
}

/** The newest block of a group, -1 before it is known. */
function useHeight(client: Client): { height: number; error: unknown } {
  const [state, setState] = useState<{ client: Client; height: number; error: unknown }>({
    client,
    height: -1,
    error: undefined,
  })
  const ask = async (): Promise<void> => {
    try {
      const height = await client.getBlockNumber()
      setState((before) => {
        const isSame = before.client === client && before.height === height
        return isSame && before.error === undefined ? before : { client, height, error: undefined }
      })
    } catch (error) {
      setState((before) => ({ ...before, error }))
    }
  }
  usePeriodic(ask, POLL_MS, [client])
  return state.client === client ? state : { height: -1, error: state.error }
}
