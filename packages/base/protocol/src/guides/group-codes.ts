import type { ErrorGuide } from '@bcos-ts/common'
import type { GroupCode } from '../group-codes.ts'

/** Help for each result of generateGroup, startGroup, stopGroup, removeGroup and recoverGroup. */
export const groupCodeGuide: Readonly<Record<keyof typeof GroupCode, ErrorGuide>> = {
  success: {
    cause: 'The change was successful.',
    evidence: 'Code `0x0`, such as `Group 2 started successfully`.',
    remedy:
      'Nothing to do. Remember to call `generateGroup` and `startGroup` on every sealer of a new group.',
  },
  internalError: {
    cause:
      'The node failed, because of its disk or an unknown status in `.group_status`. For `addPeers`: there are too many addresses, or `config.ini` cannot be written.',
    evidence: 'Code `0x1` with the reason; `queryGroupStatus` returns UNKNOWN.',
    remedy: 'Follow the message. Check `data/groupN/.group_status` and the free disk space.',
  },
  exists: {
    cause: 'A group with this number already exists.',
    evidence: 'Code `0x2`, `Group N already exists`.',
    remedy: 'Choose another number.',
  },
  running: {
    cause: 'The group is running, so it cannot be started or removed.',
    evidence: 'Code `0x3`, `Group N is already running` or `Group N is running`.',
    remedy: 'To remove it, call `stopGroup` first.',
  },
  stopped: {
    cause: 'The group is already stopped.',
    evidence: 'Code `0x4`, `Group N has already been stopped`.',
    remedy: 'Nothing to do. `startGroup` starts it again.',
  },
  deleted: {
    cause: 'The group was removed. It has the status DELETED, and its data still exist.',
    evidence: 'Code `0x5`, `Group N has been deleted`.',
    remedy: 'Call `recoverGroup`, then `startGroup`.',
  },
  notFound: {
    cause: 'This node has no group with this number.',
    evidence: 'Code `0x6`, `Group N not found`.',
    remedy: 'Check `getGroupList`, or use another node.',
  },
  invalidParameter: {
    cause:
      'A parameter is invalid. Group ids are from 1 to 32767, times are decimal text in milliseconds, and sealers are node ids of 128 digits without 0x. For `addPeers`: the list must contain addresses only.',
    evidence: 'Code `0x7` with the name of the parameter.',
    remedy: 'Correct that parameter.',
  },
  peersNotConnected: {
    cause: 'A sealer of the new group is not connected to this node.',
    evidence: 'Code `0x8`, `Peer(s) not connected: …` with the node ids.',
    remedy:
      'Start those nodes, or add their addresses with `addPeers`; `getPeers` shows the connected nodes.',
  },
  genesisExists: {
    cause: '`conf/group.N.genesis` already exists.',
    evidence: 'Code `0x9`.',
    remedy:
      'To run this group, call `startGroup`. Otherwise choose another number, or remove the file.',
  },
  settingsExist: {
    cause: '`conf/group.N.ini` already exists.',
    evidence: 'Code `0xa`.',
    remedy: 'Remove or rename the file, or choose another number.',
  },
  genesisMissing: {
    cause: '`conf/group.N.genesis` does not exist: the group was not generated on this node.',
    evidence: 'Code `0xb`.',
    remedy: 'Call `generateGroup` with the same parameters as on the other sealers.',
  },
  settingsMissing: {
    cause: '`conf/group.N.ini` does not exist.',
    evidence: 'Code `0xc`.',
    remedy: 'Copy the file from another group, or from another node of this group.',
  },
  stopping: {
    cause: 'The group is stopping.',
    evidence: 'Code `0xd`, `Group N is stopping`.',
    remedy: 'Wait until `queryGroupStatus` returns STOPPED.',
  },
  notDeleted: {
    cause: 'Only removed groups can be recovered.',
    evidence: 'Code `0xe`, `Group N has not been deleted`.',
    remedy: 'Nothing to do. The group exists; `startGroup` starts it.',
  },
}
