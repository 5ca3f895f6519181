import { standardSuite } from '@bcos-ts/crypto'
import { Client } from '@bcos-ts/sdk'
import type { ComponentChildren } from 'preact'
import { useMemo, useRef, useState } from 'preact/hooks'
import type { Names } from '../../server/names.ts'
import { alliance } from '../net/alliance.ts'
import { PageTransport } from '../net/page-transport.ts'
import { askServer, askServerAtOnce, callServer } from '../net/server.ts'
import { Loading, PageTitle } from '../parts/layout.tsx'
import { SignerDialog } from '../parts/signer-dialog.tsx'
import { type Chain, ChainContext, type ChainFacts, loadFacts } from '../state/chain.ts'
import { isSilent, NodeStateContext } from '../state/freshness.ts'
import { type Language, useText } from '../state/language.ts'
import { LateOutcomes } from '../state/late-outcomes.tsx'
import { firstGroup } from '../state/names.ts'
import { useNodeState } from '../state/node-state.ts'
import { type Route, useRoute } from '../state/route.ts'
import { useSession } from '../state/session.ts'
import { SignerProvider } from '../state/signer.tsx'
import { UnlockProvider } from '../state/unlock.tsx'
import { type Answer, LiveContext, useRepeatedAnswer } from '../state/use-answer.ts'
import { FreshnessNotice } from './freshness-notice.tsx'
import { Header } from './header.tsx'
import { CurrentPage, Navigation, useIsPageOld } from './navigation.tsx'

/** How often names and the facts of the chain are read again, so that new groups and neighbours appear. */
const FACTS_MS = 5000
const ALLIANCE_MS = 3000
const NO_NODES: ChainFacts['nodes'] = []
const NO_NAMES: Names = { groups: [], organisations: [] }

interface ConsoleProps {
  readonly onLanguage: (language: Language) => void
  readonly onLoggedOut: () => void
}

/** Everything behind the login. */
export function Console(props: ConsoleProps) {
  const [isLive, setLive] = useState(true)
  return (
    <LiveContext.Provider value={isLive}>
      <UnlockProvider>
        <Frame {...props} setLive={setLive} />
      </UnlockProvider>
    </LiveContext.Provider>
  )
}

/** The pages of one group with their surroundings, which need no node. */
function Frame(props: ConsoleProps & { readonly setLive: (isLive: boolean) => void }) {
  const { onLanguage, onLoggedOut, setLive } = props
  const t = useText()
  const route = useRoute()
  const { chain, node, hasFacts, isMissing, isStarting } = useFrameState(route, onLoggedOut)
  const logOut = async (): Promise<void> => {
    await askServer('logout', {})
    onLoggedOut()
  }
  if (isStarting) return <Loading error={undefined} />
  return (
    <NodeStateContext.Provider value={node}>
      <ChainContext.Provider value={chain}>
        <SignerProvider>
          <a class="skip" href="#content" onClick={skipToContent}>
            {t('skip')}
          </a>
          <Header {...{ setLive, onLanguage }} onLogout={() => void logOut()} />
          <Navigation route={route} />
          <Main route={route}>
            <FreshnessNotice onResume={() => setLive(true)} />
            {isMissing ? (
              <PageTitle title={t('noSuchGroup', { name: route.group })} />
            ) : (
              <CurrentPage {...{ route, hasFacts }} />
            )}
            <LateOutcomes />
          </Main>
          <SignerDialog />
        </SignerProvider>
      </ChainContext.Provider>
    </NodeStateContext.Provider>
  )
}

function Main({
  route,
  children,
}: {
  readonly route: Route
  readonly children: ComponentChildren
}) {
  return (
    <main id="content" tabIndex={-1} class={useIsPageOld(route) ? 'old' : undefined}>
      {children}
    </main>
  )
}

function useFrameState(route: Route, onLoggedOut: () => void) {
  const { hasAlliance } = useSession()
  const [first, probe] = useMemo(
    () =>
      [
        new Client({ transport: new PageTransport(onLoggedOut) }),
        // This client asks for the height. Its requests skip the queue, so that a long search does not make the node look frozen.
        new Client({ transport: new PageTransport(onLoggedOut, askServerAtOnce) }),
      ] as const,
    [],
  )
  const named = useRepeatedAnswer(() => callServer<Names>('names'), [], FACTS_MS)
  const names = named.value ?? NO_NAMES
  const loaded = useRepeatedAnswer(() => loadFacts(first), [], FACTS_MS)
  const facts = loaded.value ?? assumedFacts(names, route)
  const asked = facts.groups.find((id) => String(id) === route.group)
  const groupId = asked ?? firstGroup(names, facts.groups) ?? 1
  const { height, node } = useNodeState(probe.group(groupId))
  const chain: Chain = {
    ...facts,
    client: first.group(groupId),
    groupId,
    height,
    areNodesOld: loaded.value === undefined || loaded.isOld || isSilent(node),
    hasAlliance,
    allianceView: useAgent(hasAlliance, () => alliance.view()),
    inbox: useAgent(hasAlliance, () => alliance.inbox()),
    names,
    reloadNames: named.reload,
  }
  const hasEnded = [named, loaded].every((one) => (one.value ?? one.error) !== undefined)
  const isShown = useRef(false)
  isShown.current ||= hasEnded || node.kind === 'late'
  return {
    chain,
    node,
    hasFacts: loaded.value !== undefined && height >= 0,
    isMissing: loaded.value !== undefined && asked === undefined && route.group !== '',
    isStarting: !isShown.current,
  }
}

/** The facts of the chain that the frame assumes until the node has answered. No page that uses the suite is shown before. */
function assumedFacts(names: Names, { group }: Route): ChainFacts {
  const typed = /^[1-9]\d{0,4}$/.test(group) ? [Number(group)] : []
  const groups = [...new Set([...names.groups.map(({ number }) => number), ...typed])]
  return {
    groups: groups.length > 0 ? groups : [1],
    suite: standardSuite,
    version: { chainId: 0n },
    nodes: NO_NODES,
  }
}

/** Asks the agent regularly. */
function useAgent<T>(hasAlliance: boolean, ask: () => Promise<T>): Answer<T | undefined> {
  return useRepeatedAnswer(async () => (hasAlliance ? ask() : undefined), [], ALLIANCE_MS)
}

/** Moves the focus to the content. The skip link cannot use the fragment of the URL, because that names the page. */
function skipToContent(event: Event): void {
  event.preventDefault()
  document.querySelector<HTMLElement>('#content')?.focus()
}
