import type { ErrorGuide } from '@bcos-ts/common'

/** Help for the errors of this package. */
export const workersErrorGuide: Readonly<Record<'NODE_OWN_THREAD', ErrorGuide>> = {
  NODE_OWN_THREAD: {
    cause:
      'The thread of a group has ended, for example because its memory was used up, or the group is stopping. Or a program has used the pool or the calls of such a group from another thread, instead of `node.entrance`.',
    evidence:
      '`The group has failed and starts again` in the log with the reason. Clients get error -32603 or -40001 in the meantime. The other groups continue if the group has `tx_execute.own_thread=true`; otherwise the node stops.',
    remedy:
      'Repeat the request. If the group fails repeatedly, repair what the reason names, or report it.',
  },
}
