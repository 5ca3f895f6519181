import { fromHex, recordOf } from '@bcos-ts/common/internal'
import type { AbiItem } from '@bcos-ts/protocol/abi'
import type { ContractRegistration } from '@bcos-ts/protocol/ports'
import { publishedDescription } from '@bcos-ts/sdk'
import type { MatchingSource } from '@bcos-ts/solidity/internal/browser'
import { useState } from 'preact/hooks'
import { verifySource } from '../../net/verification.ts'
import { useChain } from '../../state/chain.ts'
import { decodeValues } from '../../state/decoding.ts'
import { useText } from '../../state/language.ts'
import { useAnswer } from '../../state/use-answer.ts'
import { Button } from '../buttons.tsx'
import { CodeEditor } from '../code-editor.tsx'
import { Facts, Loading, Panel } from '../layout.tsx'
import { AddressLink } from '../references.tsx'
import { InlineValues, LongText } from '../values.tsx'
import { FileList } from './file-list.tsx'

type Props = { readonly registration: ContractRegistration }

/** What compiling the published source proves. A source is shown only if it is that of the code. */
export function PublishedSourcePanel({ registration }: Props) {
  const t = useText()
  const { groupId } = useChain()
  const { value, error, reload } = useAnswer(() => verifySource(groupId, registration.address), [])
  return (
    <Panel title={t('source')}>
      <div role="status">
        {value === undefined && error === undefined && <p class="empty">{t('verifyingSource')}</p>}
        {value !== undefined && 'reason' in value && (
          <p class={`notice ${value.match === 'different' ? 'bad' : 'warning'}`}>
            <b>{t(value.match === 'different' ? 'sourceDiffers' : 'sourceUnchecked')}</b>{' '}
            <bdi lang="en">{value.reason}</bdi>
          </p>
        )}
        {value !== undefined && 'units' in value && <Verdict {...value} />}
      </div>
      {error !== undefined && (
        <>
          <Loading error={error} />
          <Button text={t('verifyAgain')} onClick={reload} />
        </>
      )}
      {value !== undefined && 'units' in value && (
        <>
          <Proof {...value} />
          <p class="note">{t('fileNamesAreClaims')}</p>
          <Files registration={registration} found={value} />
        </>
      )}
    </Panel>
  )
}

function Verdict({ match, creation, addedToAbi, missingInAbi, libraries }: MatchingSource) {
  const t = useText()
  const isFalse = creation === 'different' || addedToAbi.length + missingInAbi.length > 0
  const isWhole = creation === 'same' && libraries.length === 0
  const [tone, title] = isFalse
    ? (['bad', 'sourceWithFaults'] as const)
    : (['good', isWhole ? 'sourceVerified' : 'sourcePartlyVerified'] as const)
  return (
    <p class={`notice ${tone}`}>
      <b>{t(title)}</b> {t(match === 'exact' ? 'matchExact' : 'matchCode')} {t('verifiedIsNotSafe')}
    </p>
  )
}

const CREATIONS = {
  same: 'constructorSame',
  different: 'constructorDiffers',
  unknown: 'constructorUnknown',
} as const

const lines = (texts: readonly string[]) => texts.length > 0 && <LongText text={texts.join('\n')} />

function Proof(found: MatchingSource) {
  const t = useText()
  const {
    abi,
    addedToAbi,
    missingInAbi,
    libraries,
    immutables,
    constructorArguments = '0x',
  } = found
  const inputs = abi.find((item): item is AbiItem => item.type === 'constructor')?.inputs ?? []
  const given =
    inputs.length === 0 ? undefined : decodeValues(inputs, fromHex(constructorArguments))
  return (
    <Facts
      facts={[
        [t('contract'), <LongText text={`${found.unit}:${found.contract}`} />],
        [t('compilerName'), `Solidity ${found.compiler}`],
        [t('constructorName'), t(CREATIONS[found.creation])],
        [
          t('constructorArguments'),
          constructorArguments !== '0x' &&
            (given ? <InlineValues {...given} /> : lines([constructorArguments])),
        ],
        [t('publishedAbi'), addedToAbi.length + missingInAbi.length === 0 && t('abiIsOfSource')],
        [t('abiAdds'), lines(addedToAbi)],
        [t('abiLacks'), lines(missingInAbi)],
        [t('immutableValues'), lines(immutables)],
        [
          t('linkedLibraries'),
          libraries.length > 0 && (
            <div class="lines">
              {libraries.map(({ name, address }) => (
                <span key={name}>
                  <bdi>{name}</bdi> <AddressLink address={address} />
                </span>
              ))}
              <span class="note">{t('librariesUnverified')}</span>
            </div>
          ),
        ],
      ]}
    />
  )
}

function Files({ registration, found }: Props & { readonly found: MatchingSource }) {
  const t = useText()
  const { client } = useChain()
  const [name, setName] = useState(found.unit)
  const { value, error } = useAnswer(() => publishedDescription(client, registration), [])
  if (value === undefined) return <Loading error={error} />
  const text = recordOf(recordOf(value.source)['sources'])[name]
  const names = [found.unit, ...found.units.filter((one) => one !== found.unit)]
  return (
    <div class="workbench">
      <FileList names={names} current={name} onChoose={setName} />
      <CodeEditor
        key={name}
        label={t('sourceOf', { name })}
        text={typeof text === 'string' ? text : ''}
      />
    </div>
  )
}
