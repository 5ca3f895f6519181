/**
 * Examines the node for the page of problems.
 * @module
 */
import { withoutSecrets } from './backups.ts'
import type { Problem } from './problem.ts'

/** Examines the node. `isUnattended`: no user has asked, so the examination must not disturb a node that is about to start. */
export type Examine = (options?: { readonly isUnattended: boolean }) => Promise<readonly Problem[]>

/**
 * Runs one examination at a time. Callers who ask while one is running share the next one, because the running one may have begun before
 * the change that they want to see.
 */
export function sharedExamination(
  examine: Examine,
): (isUnattended: boolean) => Promise<readonly Problem[]> {
  let running: Promise<unknown> = Promise.resolve()
  let next: { isUnattended: boolean; readonly found: Promise<readonly Problem[]> } | undefined
  const run = async (): Promise<readonly Problem[]> => {
    const isUnattended = next?.isUnattended === true
    next = undefined
    // Secrets are removed from the findings: every viewer reads them, and those about backups name a bucket.
    return JSON.parse(JSON.stringify(await examine({ isUnattended }), hideSecrets))
  }
  return (isUnattended) => {
    next ??= { isUnattended, found: running.then(run) }
    next.isUnattended &&= isUnattended
    running = next.found.catch(() => {})
    return next.found
  }
}

/** Marks each examination as unattended. The alerts use it, because they examine the node without a user. */
export function unattended(examine: Examine | undefined): Examine | undefined {
  return examine && (() => examine({ isUnattended: true }))
}

const hideSecrets = (_: string, value: unknown): unknown =>
  typeof value === 'string' ? withoutSecrets(value) : value
