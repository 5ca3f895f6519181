import type { ApprovalRule, Asset } from '@bcos-ts/service/internal'
import type { Draft } from '../../net/orders.ts'
import { callServer } from '../../net/server.ts'
import { groupedAmount } from '../../state/amounts.ts'
import { useService } from '../../state/service.ts'
import { useSession } from '../../state/session.ts'
import { useAnswer } from '../../state/use-answer.ts'
import type { FormValues } from '../form.tsx'
import { Loading, Panel } from '../layout.tsx'
import { AmountField, amountIn, Boxes, DraftForm, useChoices } from './fields.tsx'
import { accountOf, assetText, ruleText, useWords, type Words } from './words.ts'

const asChoices = (names: readonly string[], textOf = (name: string) => name) =>
  [...new Set(names)].map((one) => [one, textOf(one)] as const)

async function namesAt(path: string): Promise<readonly string[]> {
  return (await callServer<readonly { readonly name: string }[]>(path)).map(({ name }) => name)
}

/** The users, the people with a company login, and the API tokens, as the service calls them. */
async function loadCallers(hasProvider: boolean): Promise<readonly string[]> {
  return [
    ...(await namesAt('users')),
    ...(hasProvider ? await namesAt('oidc/users') : []),
    ...(await namesAt('tokens')).map((name) => `token:${name}`),
  ]
}

/** The limits of the approval rule as the form has them. A limit of an asset that the page does not list stays as it is. */
function limitsIn(
  words: Words,
  { text }: FormValues,
  assets: readonly Asset[],
  rule: ApprovalRule,
): ApprovalRule['limits'] {
  const typed = assets.flatMap((asset) => {
    const [each = '', day = ''] = ['each', 'day'].map((one) => text(`${one} ${asset.name}`).trim())
    if (each === '' && day === '') return []
    const perDay = amountIn(words, day || each, asset)
    return [{ asset: asset.name, amount: amountIn(words, each || day, asset), perDay }]
  })
  return [...typed, ...rule.limits.filter((one) => assets.every(({ name }) => name !== one.asset))]
}

/** Shows which operations need a second person, and changes that. */
export function RulePanel({ assets }: { readonly assets: readonly Asset[] | undefined }) {
  const words = useWords()
  const { b } = words
  const { value: rule, error } = useService('approval-rule')
  const { oidcUrl } = useSession()
  const users = useAnswer(() => loadCallers(oidcUrl !== undefined), [])
  const parties = useChoices('parties').items ?? []
  if (rule === undefined || assets === undefined) return <Loading error={error} />
  const accounts = parties.flatMap((one) => (one.isOwn ? (accountOf(one) ?? []) : []))
  const draftOf = (values: FormValues): Draft => {
    const people = values.texts('person')
    const limits = limitsIn(words, values, assets, rule)
    if (people.length === 1 || (people.length === 0 && rule.people.length === 0))
      throw new Error(b('ruleNeedsTwo'))
    const body = { people, limits, exemptAccounts: values.texts('exempt') }
    return { kind: 'setApprovalRule', path: 'approval-rule', body, terms: { rule: body } }
  }
  return (
    <Panel title={b('approvalRule')}>
      <p class={rule.people.length === 0 ? 'notice warning' : 'notice good'}>
        {ruleText(words, rule)}
      </p>
      <DraftForm key={JSON.stringify(rule)} draftOf={draftOf} error={error ?? users.error}>
        <Boxes
          legend={b('rulePeople')}
          name="person"
          choices={asChoices([...(users.value ?? []), ...rule.people], words.user)}
          chosen={rule.people}
        />
        {assets.map(({ name }) => {
          const { amount = '', perDay = '' } = rule.limits.find(({ asset }) => asset === name) ?? {}
          const asset = assetText(name)
          return (
            <div key={name} class="pair">
              <AmountField
                label={b('limitEach', { asset })}
                name={`each ${name}`}
                value={groupedAmount(amount)}
                isOptional
              />
              <AmountField
                label={b('limitDay', { asset })}
                name={`day ${name}`}
                value={groupedAmount(perDay)}
                isOptional
              />
            </div>
          )
        })}
        <Boxes
          legend={b('ruleAccounts')}
          name="exempt"
          choices={asChoices([...accounts, ...(rule.exemptAccounts ?? [])])}
          chosen={rule.exemptAccounts}
        />
        <p class="note">{b('noteRule')}</p>
      </DraftForm>
    </Panel>
  )
}
