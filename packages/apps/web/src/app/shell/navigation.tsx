import type { ComponentType } from 'preact'
import { useEffect, useRef, useState } from 'preact/hooks'
import type { WebRole } from '../../server/roles.ts'
import { AccountsPage } from '../pages/accounts.tsx'
import { AddressPage } from '../pages/address.tsx'
import { AuditPage } from '../pages/audit.tsx'
import { BlockPage } from '../pages/block.tsx'
import { BlocksPage } from '../pages/blocks.tsx'
import { DocumentsPage } from '../pages/documents.tsx'
import { InboxPage } from '../pages/inbox.tsx'
import { NodesPage } from '../pages/nodes.tsx'
import { OverviewPage } from '../pages/overview.tsx'
import { TokenPage, TokensPage } from '../pages/tokens.tsx'
import { TransactionPage } from '../pages/transaction.tsx'
import { TransactionsPage } from '../pages/transactions.tsx'
import { Loading, PageTitle } from '../parts/layout.tsx'
import { onDemand } from '../parts/on-demand.tsx'
import { useChain } from '../state/chain.ts'
import { useIsNodeSilent } from '../state/freshness.ts'
import { useHasDocuments } from '../state/has-documents.ts'
import { useText } from '../state/language.ts'
import { useHasRole } from '../state/role.tsx'
import { linkTo, type PageProps, type Route } from '../state/route.ts'
import { useApprovals, useHasRight } from '../state/service.ts'
import { useSession } from '../state/session.ts'
import { Icon, type IconName } from './icons.tsx'

interface Page {
  readonly view: ComponentType<PageProps>
  /** Name in the navigation. Pages without one are reached from others. */
  readonly title?: IconName
  /** The entry of the navigation to which a page without a title belongs. */
  readonly parent?: string
  /** What the node or the user must have for the page to exist. */
  readonly needs?: 'alliance' | 'administrator' | 'operator' | 'read' | 'pay' | 'manage'
  /** Whether the page is also shown before the node has answered. It must then not use `suite`, `height` or `nodes` as facts. */
  readonly worksWithoutNode?: true
}

/** The pages of a file whose code is loaded when the first of them is shown. */
function pagesOf<TName extends string>(load: () => Promise<Record<TName, Page['view']>>) {
  return (name: TName) => onDemand(async () => (await load())[name])
}

const administration = pagesOf(() => import('../pages/administration-pages.ts'))
const business = pagesOf(() => import('../pages/business-pages.ts'))
const development = pagesOf(() => import('../pages/development-pages.ts'))
const lists = pagesOf(() => import('../pages/list-pages.ts'))
const hidden = pagesOf(() => import('../pages/hidden.tsx'))
const problems = pagesOf(() => import('../pages/problems.tsx'))

/** All pages by the word in their address. A new page needs a line here. One with a title also needs its place in `SECTIONS`. */
const PAGES: Readonly<Record<string, Page>> = {
  overview: { view: OverviewPage, title: 'overview' },
  desk: { view: business('DeskPage'), title: 'desk', needs: 'pay' },
  review: { view: business('ReviewPage'), title: 'review', needs: 'read' },
  tokens: { view: TokensPage, title: 'assets' },
  transactions: { view: TransactionsPage, title: 'transactions' },
  documents: { view: DocumentsPage, title: 'documentsPage' },
  audit: { view: AuditPage, title: 'audit' },
  rules: { view: business('RulesPage'), title: 'assetsAndRule', needs: 'manage' },
  inbox: { view: InboxPage, title: 'inbox', needs: 'alliance', worksWithoutNode: true },
  alliance: { view: administration('AlliancePage'), title: 'alliance', needs: 'alliance' },
  accounts: { view: AccountsPage, title: 'accounts' },
  contracts: { view: development('ContractsPage'), title: 'contracts' },
  tables: { view: development('TablesPage'), title: 'tables' },
  blocks: { view: BlocksPage, title: 'blocks' },
  nodes: { view: NodesPage, title: 'nodes' },
  performance: {
    view: administration('PerformancePage'),
    title: 'performance',
    worksWithoutNode: true,
  },
  problems: { view: problems('ProblemsPage'), title: 'problems', worksWithoutNode: true },
  upkeep: {
    view: business('UpkeepPage'),
    title: 'upkeep',
    needs: 'operator',
    worksWithoutNode: true,
  },
  settings: {
    view: administration('SettingsPage'),
    title: 'consoleSettings',
    needs: 'administrator',
    worksWithoutNode: true,
  },
  password: { view: administration('PasswordPage'), parent: 'settings', worksWithoutNode: true },
  list: { view: lists('ListPage'), parent: 'desk', needs: 'pay' },
  batch: { view: lists('BatchPage'), parent: 'desk', needs: 'read' },
  statement: { view: business('StatementPage'), parent: 'tokens', needs: 'read' },
  hidden: { view: hidden('HiddenPage'), parent: 'tokens' },
  block: { view: BlockPage, parent: 'blocks' },
  transaction: { view: TransactionPage, parent: 'transactions' },
  address: { view: AddressPage, parent: 'transactions' },
  token: { view: TokenPage, parent: 'tokens' },
  rows: { view: development('RowHistoryPage'), parent: 'tables' },
  contract: { view: development('ContractPage'), parent: 'contracts' },
  table: { view: development('TablePage'), parent: 'tables' },
}

function pageOf(name: string): Page | undefined {
  return Object.hasOwn(PAGES, name) ? PAGES[name] : undefined
}

/** The whole menu. */
const SECTIONS = [
  [
    'sectionBusiness',
    ['overview', 'desk', 'tokens', 'transactions', 'documents', 'audit', 'rules'],
  ],
  ['sectionMembership', ['inbox', 'alliance', 'accounts']],
  ['sectionApplications', ['contracts', 'tables']],
  ['sectionOperations', ['blocks', 'nodes', 'performance', 'problems', 'upkeep', 'settings']],
] as const

/** The short menus. The other roles have all pages, in sections. The first page that exists opens first. */
const MENUS: Readonly<Partial<Record<WebRole, readonly string[]>>> = {
  clerk: ['desk', 'overview', 'documents', 'tokens', 'transactions'],
  application: ['desk', 'overview', 'tokens', 'transactions', 'contracts'],
  auditor: ['review', 'audit', 'tokens', 'documents', 'transactions', 'overview'],
  operator: [
    'upkeep',
    'overview',
    'inbox',
    'alliance',
    'nodes',
    'blocks',
    'performance',
    'problems',
  ],
}

/** Whether a page exists for this node and this user. */
function useIsOffered(): (name: string) => boolean {
  const { hasAlliance } = useChain()
  const has = {
    alliance: hasAlliance,
    administrator: useHasRole('administrator'),
    operator: useHasRole('operator') && hasAlliance,
    read: useHasRight('read'),
    pay: useHasRight('pay'),
    manage: useHasRight('manage'),
  }
  return (name) => {
    const page = pageOf(name)
    return page !== undefined && (page.needs === undefined || has[page.needs])
  }
}

/** The page that an address without one opens. */
function useFirstPage(): string {
  const isOffered = useIsOffered()
  return MENUS[useSession().role]?.find(isOffered) ?? 'overview'
}

export function Navigation({ route }: { readonly route: Route }) {
  const t = useText()
  const { groupId } = useChain()
  const [isOffered, first, menu] = [useIsOffered(), useFirstPage(), MENUS[useSession().role]]
  const current = pageOf(route.page)?.parent ?? (route.page || first)
  // Whether the menu is unfolded. Only a phone folds its entries away.
  const [isOpen, setOpen] = useState(false)
  const hasDocuments = useHasDocuments()
  const approvals = useApprovals()
  const waiting = approvals > 0 ? t('approvalsWait', { n: approvals }) : undefined
  const count = approvals > 0 && (
    <span class="badge warning" aria-hidden>
      {approvals}
    </span>
  )
  const entry = (name: string) => {
    const title = pageOf(name)?.title
    if (title === undefined || !isOffered(name) || (name === 'documents' && !hasDocuments))
      return null
    return (
      <li key={name}>
        <a
          href={linkTo(groupId, name === first ? '' : name)}
          aria-current={name === current ? 'page' : undefined}
          title={name === 'desk' ? waiting : undefined}
          onClick={() => setOpen(false)}
        >
          <Icon name={title} />
          {t(title)}
          {name === 'desk' && count}
        </a>
      </li>
    )
  }
  return (
    <nav class="pages" aria-label={t('pages')}>
      <button type="button" aria-expanded={isOpen} title={waiting} onClick={() => setOpen(!isOpen)}>
        <Icon name="pages" />
        {t('pages')}
        {count}
      </button>
      <div class="sections">
        {menu === undefined ? (
          SECTIONS.map(([section, names]) => (
            <div key={section}>
              <p id={section}>{t(section)}</p>
              <ul aria-labelledby={section}>{names.map(entry)}</ul>
            </div>
          ))
        ) : (
          <ul>{menu.map(entry)}</ul>
        )}
      </div>
    </nav>
  )
}

/** Whether the page shows values of a node that has stopped answering. */
export function useIsPageOld(route: Route): boolean {
  const [first, isNodeSilent] = [useFirstPage(), useIsNodeSilent()]
  return isNodeSilent && pageOf(route.page || first)?.worksWithoutNode !== true
}

/**
 * Shows the page of a route. `hasFacts`: whether the node has told its height and the facts of the chain. An open page stays when the node
 * falls silent.
 */
export function CurrentPage(props: { readonly route: Route; readonly hasFacts: boolean }) {
  const { route, hasFacts } = props
  const t = useText()
  const isNodeSilent = useIsNodeSilent()
  const isOffered = useIsOffered()
  const { groupId } = useChain()
  const first = useFirstPage()
  const name = route.page || first
  const key = [groupId, name, ...route.args].join('/')
  const isFirst = useRef(true)
  useEffect(() => {
    const stop = isFirst.current ? undefined : focusHeading()
    isFirst.current = false
    return stop
  }, [key])
  const page = pageOf(name)
  if (page === undefined || !isOffered(name)) return <p class="empty">{t('noSuchPage')}</p>
  const { view: View, title = pageOf(page.parent ?? '')?.title } = page
  if (hasFacts || page.worksWithoutNode) return <View key={key} args={route.args} />
  if (!isNodeSilent) return <Loading error={undefined} />
  return (
    <>
      <PageTitle title={t(title ?? 'overview')} />
      <p class="empty">{t('needsNode')}</p>
    </>
  )
}

/**
 * Focuses the heading of a new page, so that screen readers read it. For a page that loads on demand, it waits for the heading. Returns a
 * function that ends the wait.
 */
function focusHeading(): () => void {
  const focus = (): void => {
    const heading = document.querySelector('h1')
    if (heading === null) return
    observer.disconnect()
    heading.focus()
  }
  const observer = new MutationObserver(focus)
  observer.observe(document.body, { childList: true, subtree: true })
  focus()
  return () => observer.disconnect()
}
