/** What a member knows of its group. */
export interface ReplicaStatus {
  /** The number of values that the state of this member contains. */
  readonly position: number
  /** The number of values in the newest stored snapshot, or 0. */
  readonly snapshotPosition: number
  /** The progress of the download, while this member fetches a snapshot. */
  readonly download: { readonly parts: number; readonly totalParts: number } | undefined
  /** Whether this member's own key is among {@link members}. */
  readonly isMember: boolean
  /** The members after the values that this member has. */
  readonly members: readonly { readonly publicKey: Uint8Array; readonly isConnected: boolean }[]
}

/** A member of a group. */
export interface ListedMember {
  readonly publicKey: Uint8Array
  /** A `learner` gets the log, and has no vote. `joining` is a learner that shall get one, and `leaving` a voter that shall lose it. */
  readonly role: 'voter' | 'learner' | 'joining' | 'leaving'
}

/** A change of the members that lacks votes. */
export interface OpenVote {
  readonly publicKey: Uint8Array
  /** What the key shall be. `none` removes it. */
  readonly role: 'voter' | 'learner' | 'none'
  /** The public keys of the members that have voted for the change. */
  readonly voters: readonly Uint8Array[]
  readonly missingVotes: number
}

/** The status of a member that `createOrderer` has made. */
export interface MemberStatus extends ReplicaStatus {
  /** The public key of the member that proposes the next batch. It is `undefined` during an election, and at a learner. */
  readonly leader: Uint8Array | undefined
  /** The term of Raft, or the view of PBFT, which begins at 0 after each batch. */
  readonly view: number
  /** The number of ordered values that the state of this member lacks, as far as it knows. */
  readonly lag: number
  /** How many more voters may fail. Below 0, this member hears no quorum. */
  readonly spareVoters: number
  /** The format of the newest stored snapshot, or 0 without one. */
  readonly snapshotFormat: number
  /** The voters, and then the learners. `lag` is `undefined` for one that is not connected. */
  readonly members: readonly (ListedMember & {
    readonly isConnected: boolean
    readonly lag: number | undefined
  })[]
  readonly openVotes: readonly OpenVote[]
  /**
   * The public keys of the members whose results of `deliver` differ from those of this member, by their first such position. The lowest
   * position comes first. In a healthy group the list is empty.
   */
  readonly differingResults: readonly {
    readonly position: number
    readonly members: readonly Uint8Array[]
  }[]
}
