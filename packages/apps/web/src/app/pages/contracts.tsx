import { useState } from 'preact/hooks'
import type { Compiled } from '../compiler/compile.ts'
import { AddContractPanel } from '../parts/add-contract.tsx'
import { RowButton } from '../parts/buttons.tsx'
import { DeployPanel } from '../parts/contract/deploy.tsx'
import { PublishedList } from '../parts/contract/published-list.tsx'
import { RegisterPanel } from '../parts/contract/register.tsx'
import { SourcePanel } from '../parts/contract/source-panel.tsx'
import { PageTitle, Panel } from '../parts/layout.tsx'
import { PageLink } from '../parts/references.tsx'
import { ItemTable } from '../parts/table.tsx'
import { useChain } from '../state/chain.ts'
import { forgetContract, useKeptContracts } from '../state/kept-contracts.ts'
import { useText } from '../state/language.ts'
import { OnlyForWriters } from '../state/rights.tsx'

/** Lists the contracts of the group and of this browser. Developers also write, deploy and publish them. */
export function ContractsPage() {
  const t = useText()
  const chain = useChain()
  const [compiled, setCompiled] = useState<Compiled>()
  const contracts = useKeptContracts(chain)
  return (
    <>
      <PageTitle title={t('contracts')} />
      <PublishedList />
      <OnlyForWriters>
        <SourcePanel onCompiled={setCompiled} />
        {compiled !== undefined && <DeployPanel key={compiled.name} compiled={compiled} />}
        <RegisterPanel />
      </OnlyForWriters>
      {contracts.length > 0 && (
        <Panel title={t('knownContracts')}>
          <ItemTable
            label={t('knownContracts')}
            items={contracts}
            keyOf={({ address }) => address}
            columns={[
              [
                t('contractName'),
                ({ address, name }) => <PageLink to={['contract', address]} text={name} />,
              ],
              [t('address'), ({ address }) => <span class="code long">{address}</span>],
              [
                t('actions'),
                ({ address, name }) => (
                  <RowButton
                    text={t('forget')}
                    name={name}
                    onClick={() => forgetContract(chain, address)}
                  />
                ),
                'action',
              ],
            ]}
          />
        </Panel>
      )}
      <AddContractPanel />
    </>
  )
}
