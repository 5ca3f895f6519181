import { NodeError } from '@bcos-ts/protocol'

/** The thread of a group has ended, or does not offer a function to the rest of its node. */
export class OwnThreadError extends NodeError<
  'NODE_OWN_THREAD',
  { readonly groupId: number; readonly reason: string }
> {
  constructor(groupId: number, reason: string) {
    super('NODE_OWN_THREAD', `group ${groupId} has its own thread: ${reason}`, {
      details: { groupId, reason },
    })
  }
}
