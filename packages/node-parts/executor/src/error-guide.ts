import type { ErrorGuide } from '@bcos-ts/common'

const GUIDE = {
  EXECUTOR_WRONG_PARENT: {
    cause: 'The block to execute is not the next one: another block was committed in the meantime.',
    evidence:
      'Inside the node, when consensus and synchronisation process the same block. Programs that execute blocks themselves see it.',
    remedy: 'Nothing in a node. In a program, execute the block after the head.',
  },
  EXECUTOR_INVALID_BLOCK: {
    cause:
      'A block contains a transaction without a valid signature, or an Ethereum transaction in a group without that extension: its proposer did not check it.',
    evidence:
      'Log: `The proposed block cannot be executed`, or `block cannot be added` from synchronisation.',
    remedy: 'Nothing on this node: the block gets no vote. Look at the sealer that proposed it.',
  },
  EXECUTOR_WORK_LIMIT: {
    cause:
      'A proposed block, or one of its transactions, needs more work than sealers allow. Work includes what gas does not cover.',
    evidence:
      'Log: `The proposed block is refused`. The sender of the transaction gets status 27, `GasOverflow`.',
    remedy:
      'Nothing on this node: the next leader proposes the other transactions. The limits grow with `tx_gas_limit`.',
  },
  EXECUTOR_UNSAFE_TRANSACTION: {
    cause:
      'A proposed block has a transaction that sealers refuse. A refused CREATE undoes its earlier writes while their events stay, a contract administers the group with the rights of the signer or changes a row of a foreign table, a call would end the C++ nodes of the group, or the execution throws or does not end in time.',
    evidence:
      'Log: `The proposed block is refused`. The sender gets `TransactionUndoesWrites` or `TransactionChangesForeignRow` with status 25, or `TransactionAdministersIndirectly` or `TransactionEndsCppNodes` with status 21, or `TransactionDefective` with status 27.',
    remedy:
      'Nothing on this node: the next leader proposes the other transactions. The sender needs the permission to deploy, calls the native contract directly, or corrects its call of the table. A defective transaction shows a mistake in its contract. `tx_execute.refuse_undone_writes` and `tx_execute.refuse_indirect_administration` switch the first two checks off.',
  },
  EXECUTOR_OLDER_PART: {
    cause:
      'The group has the extension `ethereum`, and a custom part of this node knows only the rules of 2.x.',
    evidence:
      'The message names the part and the method that it lacks. The node executes no block of the group.',
    remedy:
      'Add the method, or remove the part from the module of parts. A wrapper of `createInterpreter` passes `ofEthereum` on.',
  },
  EXECUTOR_ENGINE_NEEDS_EXTENSION: {
    cause:
      '`tx_execute.evm=ethereumjs` is set for a group without the extension `ethereum`. That engine does not know the rules of 2.x.',
    evidence: 'The group does not start. The message names the key.',
    remedy:
      'Remove the key from `group.N.ini`. If the group has switched by vote, set it again when this node has the block of the vote.',
  },
  EXECUTOR_CALL_TOO_LONG: {
    cause:
      'A read-only call took longer than the node lets calls run. They run outside of the consensus thread, so that blocks are not delayed.',
    evidence:
      'The answer to `call` names the limit. Calls of a second and more are logged as `Slow call`.',
    remedy:
      'Request less at once, such as a part of a list. Or increase `tx_execute.call_time_limit` in `group.N.ini` and restart the node.',
  },
  EXECUTOR_NO_HISTORY: {
    cause:
      'A client asked for the state after a block that is older than the history of this node. The history begins anew after a snapshot, a restore or an import.',
    evidence: 'The answer names the oldest block whose state is known.',
    remedy:
      'Ask for a later block, or ask a node with `storage.history=all`. A larger `storage.history` in `group.N.ini` applies to new blocks.',
  },
  EXECUTOR_TRACE_TOO_LARGE: {
    cause:
      'The steps, frames, logs or accounts of the traced or simulated transactions exceed the limit of one answer.',
    evidence: 'The answer to a `debug_trace` method names the limit.',
    remedy:
      'Trace the transactions of the block one by one, or set `onlyTopCall`. For steps, set `disableStack` or `limit`, and leave `enableMemory` off.',
  },
  EXECUTOR_CALL_TOO_LARGE: {
    cause: 'A call, an estimate or a trace needs more memory than the node allows.',
    evidence: 'The answer names the limit and its key.',
    remedy: 'Read less in one call, or raise `tx_execute.call_memory_limit` in `group.N.ini`.',
  },
  EXECUTOR_CALLS_WAIT: {
    cause: 'Many clients send calls that take seconds, and the node runs them one after the other.',
    evidence: 'The answer to `call`. Fast calls are not affected.',
    remedy: 'Send the call again later, or to another node. Find out who sends expensive calls.',
  },
}

/** What `code` can be in the errors of this package. */
export type ExecutorErrorCode = keyof typeof GUIDE

/** Cause and remedy for each error code of this package. */
export const executorErrorGuide: Readonly<Record<ExecutorErrorCode, ErrorGuide>> = GUIDE
