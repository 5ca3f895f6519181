import { type Evidence, inspectEvidence, usableAnchors } from '@bcos-ts/sdk/internal'
import { useState } from 'preact/hooks'
import { callServer } from '../net/server.ts'
import { TaskOutcome, useTask } from '../state/action.tsx'
import { useChain } from '../state/chain.ts'
import { useContract } from '../state/contracts.ts'
import { download } from '../state/download.ts'
import { useText } from '../state/language.ts'
import { TaskButton } from './buttons.tsx'
import { Panel } from './layout.tsx'

/** The longest ABI that is sent with a request for evidence, which has at most 64 KiB. Without its ABI, a call is shown as bytes. */
const ABI_MAX = 48_000

/** Saves a file that proves a transaction to somebody without a node, and shows how to verify it. */
export function EvidenceButton({ hash, to }: { readonly hash: string; readonly to: string }) {
  const t = useText()
  const { groupId: group } = useChain()
  const contract = useContract(to)
  const task = useTask()
  const [command, setCommand] = useState('')
  const save = () =>
    task.run(async () => {
      // Only an ABI that this browser keeps is sent along. The server knows all others.
      const own = contract?.origin === 'browser' ? JSON.stringify(contract.abi) : ''
      const abi = own.length > ABI_MAX ? '' : own
      const evidence = await callServer<Evidence>('evidence', { group, hash, abi })
      const name = `evidence-${hash.slice(2, 14)}.json`
      download(
        new Blob([`${JSON.stringify(evidence, undefined, 2)}\n`], { type: 'application/json' }),
        name,
      )
      const { isFinal, undone, signers } = inspectEvidence(evidence)
      if (undone !== undefined) return { isGood: false, text: t('evidenceUndone') }
      const [anchor] = usableAnchors(evidence)
      setCommand(
        `bcos-ts evidence verify ${name} --${anchor?.number === 0 ? 'genesis' : 'block'} ${anchor?.hash}`,
      )
      const isEarly = isFinal !== true && signers.length > 0
      return {
        isGood: true,
        text: `${t('evidenceSaved')}${isEarly ? ` ${t('evidenceNotFinal')}` : ''}`,
      }
    })
  return (
    <Panel title={t('evidence')}>
      <p>{t('evidenceText')}</p>
      <TaskButton task={task} text={t('exportEvidence')} onClick={save} />
      <TaskOutcome task={task} />
      {task.outcome?.isGood === true && <p class="code long">{command}</p>}
    </Panel>
  )
}
