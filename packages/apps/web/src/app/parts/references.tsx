/**
 * Blocks, transactions, addresses and nodes as links.
 * @module
 */
import type { ComponentChildren } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import { nodeName, nodeOfAccount, useChain } from '../state/chain.ts'
import { nodeColour } from '../state/colours.ts'
import { useContract } from '../state/contracts.ts'
import { useFormats, useText } from '../state/language.ts'
import { accountName, displayNameOf } from '../state/names.ts'
import { linkTo } from '../state/route.ts'
import { Button } from './buttons.tsx'

const HEAD = 10
const TAIL = 6
const TICK_MS = 5000

export function shortText(text: string): string {
  return text.length <= HEAD + TAIL + 1 ? text : `${text.slice(0, HEAD)}…${text.slice(-TAIL)}`
}

/** A link to a page of the selected group. Its text cannot change the direction of the text around it. */
export function PageLink(props: {
  readonly to: string | readonly [page: string, ...args: (string | number)[]]
  readonly text: string
  readonly class?: string
}) {
  const [page, ...args] = typeof props.to === 'string' ? [props.to] : props.to
  return (
    <a class={props.class} href={linkTo(useChain().groupId, page, ...args)}>
      <bdi>{props.text}</bdi>
    </a>
  )
}

export function BlockLink({ number }: { readonly number: number }) {
  return <PageLink to={['block', number]} text={useFormats().number(number)} />
}

export function TransactionLink({
  hash,
  children,
}: {
  readonly hash: string
  readonly children?: ComponentChildren
}) {
  const { groupId } = useChain()
  return (
    <a
      class={children === undefined ? 'code' : undefined}
      title={hash}
      href={linkTo(groupId, 'transaction', hash)}
    >
      {children ?? shortText(hash)}
    </a>
  )
}

/** A link to a transaction that shows its age. */
export function AgoLink({ hash, ms }: { readonly hash: string; readonly ms: number }) {
  return (
    <TransactionLink hash={hash}>
      <Ago ms={ms} />
    </TransactionLink>
  )
}

/** An address with the name of its owner or its contract. Names are not unique, so the end of the address follows. */
export function AddressLink({ address }: { readonly address: string }) {
  const chain = useChain()
  const t = useText()
  const contract = useContract(address)
  const owner = useAccountName(address)
  const isContract = contract?.name !== undefined
  const name = contract?.name ?? owner
  return (
    <span class="named">
      <a
        class={isContract || owner === undefined ? 'code' : undefined}
        title={address}
        href={linkTo(chain.groupId, 'address', address)}
      >
        <bdi>{name ?? shortText(address)}</bdi>
      </a>
      <wbr />
      {name !== undefined && contract?.origin !== 'native' && (
        <small class="code">
          {' '}
          {isContract && `${t('contract')} `}…{address.slice(-4)}
        </small>
      )}
    </span>
  )
}

/** A member of the alliance, by the name that people see. */
export function MemberName({ name }: { readonly name: string }) {
  return <bdi title={name}>{displayNameOf(useChain().names, name)}</bdi>
}

/** A node with its colour, which is the same on all pages. */
export function NodeLabel({ nodeId }: { readonly nodeId: string | undefined }) {
  const chain = useChain()
  if (nodeId === undefined) return <>—</>
  return (
    <span class="node" title={nodeId}>
      <Dot colour={nodeColour(chain, nodeId)} />
      {nodeName(chain, nodeId)}
    </span>
  )
}

/** The labels of several nodes. Without nodes the result is `false`, so that `Facts` leaves the entry out. */
export function nodeList(nodeIds: readonly (string | undefined)[]) {
  const labels = nodeIds.map((nodeId) => <NodeLabel key={nodeId} nodeId={nodeId} />)
  return labels.length > 0 && <span class="list">{labels}</span>
}

export function Dot({ colour }: { readonly colour: string }) {
  return (
    <svg viewBox="0 0 10 10" aria-hidden="true">
      <circle cx="5" cy="5" r="5" fill={colour} />
    </svg>
  )
}

/** The owner of an account, as the audit has it. Or else the node whose key it is. */
export function useAccountName(address: string): string | undefined {
  const chain = useChain()
  const t = useText()
  const owner = accountName(chain, address)
  if (owner !== undefined) return owner
  const nodeId = nodeOfAccount(chain, address)
  return nodeId && t('accountOfNode', { name: nodeName(chain, nodeId) })
}

/** A button that copies a text. Browsers offer the clipboard only to pages of this machine and over HTTPS; elsewhere the button is absent. */
export function CopyButton(props: {
  readonly label: string
  readonly textOf: () => string
  readonly class?: string
}) {
  const t = useText()
  const [isCopied, setCopied] = useState(false)
  if (!isSecureContext) return null
  const copy = () => navigator.clipboard.writeText(props.textOf()).then(() => setCopied(true))
  return <Button text={isCopied ? t('copied') : props.label} class={props.class} onClick={copy} />
}

/** A text that can be copied completely. */
export function Copyable({ text }: { readonly text: string }) {
  const t = useText()
  return (
    <span class="copyable">
      <span class="code">{text}</span>
      <CopyButton label={t('copy')} textOf={() => text} class="small" />
    </span>
  )
}

/** A time as its distance from now. */
export function Ago({ ms }: { readonly ms: number }) {
  const formats = useFormats()
  const [nowMs, setNow] = useState(() => new Date().getTime())
  useEffect(() => {
    const timer = setInterval(() => setNow(new Date().getTime()), TICK_MS)
    return () => clearInterval(timer)
  }, [ms])
  return (
    <time dateTime={new Date(ms).toJSON()} title={formats.time(ms)}>
      {formats.ago(ms, Math.max(nowMs, ms))}
    </time>
  )
}
