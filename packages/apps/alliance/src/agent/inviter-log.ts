import type { Timers } from '@bcos-ts/common'
import type { Credentials } from '@bcos-ts/secure-link/internal'
import { type Invitation, keysOfSecret } from '../invitation.ts'
import { RemoteLog } from './remote-log.ts'

/** The invitation and the credentials with which an {@link InviterLog} connects to the inviting member. */
export interface InviterLogInit {
  readonly invitation: Invitation
  /** Key and certificates of the candidate's node. */
  readonly credentials: Credentials
  readonly timers: Timers
}

/** The alliance log as a candidate reads it, over the network from the member that invited it. */
export class InviterLog extends RemoteLog {
  constructor({ invitation, ...parts }: InviterLogInit) {
    super({ ...invitation, ...parts, keys: keysOfSecret(invitation) })
  }
}
