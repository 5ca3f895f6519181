import type { ComponentType } from 'preact'
import { useEffect, useRef, useState } from 'preact/hooks'
import { AccountsPage } from '../pages/accounts.tsx'
import { AddressPage } from '../pages/address.tsx'
import { AlliancePage } from '../pages/alliance.tsx'
import { AuditPage } from '../pages/audit.tsx'
import { BlockPage } from '../pages/block.tsx'
import { BlocksPage } from '../pages/blocks.tsx'
import { ContractPage } from '../pages/contract.tsx'
import { ContractsPage } from '../pages/contracts.tsx'
import { DocumentsPage } from '../pages/documents.tsx'
import { HiddenPage } from '../pages/hidden.tsx'
import { InboxPage } from '../pages/inbox.tsx'
import { NodesPage } from '../pages/nodes.tsx'
import { OverviewPage } from '../pages/overview.tsx'
import { PerformancePage } from '../pages/performance.tsx'
import { ProblemsPage } from '../pages/problems.tsx'
import { RowHistoryPage } from '../pages/row-history.tsx'
import { SettingsPage } from '../pages/settings.tsx'
import { TablePage } from '../pages/table.tsx'
import { TablesPage } from '../pages/tables.tsx'
import { TokenPage, TokensPage } from '../pages/tokens.tsx'
import { TransactionPage } from '../pages/transaction.tsx'
import { TransactionsPage } from '../pages/transactions.tsx'
import { useChain } from '../state/chain.ts'
import { useHasDocuments } from '../state/has-documents.ts'
import { useText } from '../state/language.ts'
import { useHasRole } from '../state/role.tsx'
import { linkTo, type Route } from '../state/route.ts'
import { Icon, type IconName } from './icons.tsx'
import type { PageProps } from './page-props.ts'

const SECTIONS = [
  'sectionBusiness',
  'sectionMembership',
  'sectionApplications',
  'sectionOperations',
] as const

interface Page {
  readonly view: ComponentType<PageProps>
  /** Name in the navigation. Pages without one are reached from others. */
  readonly title?: IconName
  readonly section?: (typeof SECTIONS)[number]
  /** The entry of the navigation to which a page without a title belongs. */
  readonly parent?: string
  /** Whether the page exists only for a node of an organisation. */
  readonly needsAlliance?: boolean
  readonly needsAdministrator?: boolean
}

/** All pages by the word in their address. A new page needs only a line here. */
const PAGES: Readonly<Record<string, Page>> = {
  '': { view: OverviewPage, title: 'overview', section: 'sectionBusiness' },
  tokens: { view: TokensPage, title: 'assets', section: 'sectionBusiness' },
  transactions: { view: TransactionsPage, title: 'transactions', section: 'sectionBusiness' },
  documents: { view: DocumentsPage, title: 'documentsPage', section: 'sectionBusiness' },
  audit: { view: AuditPage, title: 'audit', section: 'sectionBusiness' },
  inbox: { view: InboxPage, title: 'inbox', section: 'sectionMembership', needsAlliance: true },
  alliance: {
    view: AlliancePage,
    title: 'alliance',
    section: 'sectionMembership',
    needsAlliance: true,
  },
  accounts: { view: AccountsPage, title: 'accounts', section: 'sectionMembership' },
  contracts: { view: ContractsPage, title: 'contracts', section: 'sectionApplications' },
  tables: { view: TablesPage, title: 'tables', section: 'sectionApplications' },
  blocks: { view: BlocksPage, title: 'blocks', section: 'sectionOperations' },
  nodes: { view: NodesPage, title: 'nodes', section: 'sectionOperations' },
  performance: { view: PerformancePage, title: 'performance', section: 'sectionOperations' },
  problems: { view: ProblemsPage, title: 'problems', section: 'sectionOperations' },
  settings: {
    view: SettingsPage,
    title: 'consoleSettings',
    section: 'sectionOperations',
    needsAdministrator: true,
  },
  hidden: { view: HiddenPage, parent: 'tokens' },
  block: { view: BlockPage, parent: 'blocks' },
  transaction: { view: TransactionPage, parent: 'transactions' },
  address: { view: AddressPage, parent: 'transactions' },
  token: { view: TokenPage, parent: 'tokens' },
  rows: { view: RowHistoryPage, parent: 'tables' },
  contract: { view: ContractPage, parent: 'contracts' },
  table: { view: TablePage, parent: 'tables' },
}

function pageOf(name: string): Page | undefined {
  return Object.hasOwn(PAGES, name) ? PAGES[name] : undefined
}

/** Whether a page exists for this node and this user. */
function useIsOffered(): (page: Page) => boolean {
  const { hasAlliance } = useChain()
  const isAdministrator = useHasRole('administrator')
  return ({ needsAlliance = false, needsAdministrator = false }) =>
    (hasAlliance || !needsAlliance) && (isAdministrator || !needsAdministrator)
}

export function Navigation({ route }: { readonly route: Route }) {
  const t = useText()
  const { groupId } = useChain()
  const isOffered = useIsOffered()
  const current = pageOf(route.page)?.parent ?? route.page
  // Only a phone folds the entries away.
  const [isOpen, setOpen] = useState(false)
  const hasDocuments = useHasDocuments()
  const offered = Object.entries(PAGES).filter(
    ([name, page]) => isOffered(page) && (hasDocuments || name !== 'documents'),
  )
  return (
    <nav class="pages" aria-label={t('pages')}>
      <button type="button" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
        <Icon name="pages" />
        {t('pages')}
      </button>
      <div class="sections">
        {SECTIONS.map((section) => (
          <div key={section}>
            <p id={section}>{t(section)}</p>
            <ul aria-labelledby={section}>
              {offered.map(
                ([name, page]) =>
                  page.section === section &&
                  page.title !== undefined && (
                    <li key={name}>
                      <a
                        href={linkTo(groupId, name)}
                        aria-current={name === current ? 'page' : undefined}
                        onClick={() => setOpen(false)}
                      >
                        <Icon name={page.title} />
                        {t(page.title)}
                      </a>
                    </li>
                  ),
              )}
            </ul>
          </div>
        ))}
      </div>
    </nav>
  )
}

export function CurrentPage({ route }: { readonly route: Route }) {
  const t = useText()
  const isOffered = useIsOffered()
  const { groupId } = useChain()
  const key = [groupId, route.page, ...route.args].join('/')
  const isFirst = useRef(true)
  useEffect(() => {
    // Screen readers read the heading of the new page.
    if (!isFirst.current) document.querySelector('h1')?.focus()
    isFirst.current = false
  }, [key])
  const page = pageOf(route.page)
  if (page === undefined || !isOffered(page)) return <p class="empty">{t('noSuchPage')}</p>
  const { view: View } = page
  return <View key={key} args={route.args} />
}
