import type { ErrorGuide } from '@bcos-ts/common'

const GUIDE = {
  ALLIANCE_INVITATION: {
    cause:
      'The invitation is damaged, has expired, was already used, or belongs to another alliance. Each invitation admits one organisation.',
    evidence: '`bcos-ts alliance join` prints the reason; exit code 1. Nothing was changed.',
    remedy:
      'Copy the whole invitation. If it was used or has expired, a member creates a new one with `bcos-ts alliance invite`.',
  },
  ALLIANCE_UNREACHABLE: {
    cause:
      'The member that sent the invitation cannot be reached at the address in the invitation.',
    evidence: '`bcos-ts alliance join` prints the address and the reason.',
    remedy:
      'The member checks that its agent runs (`bcos-ts alliance members`) and that its firewall permits the port. Then run the same command again.',
  },
  ALLIANCE_UNTRUSTED: {
    cause:
      'The server at the address of the invitation is not the member that sent it, its list of members contradicts the invitation, or the log is kept by an unknown contract.',
    evidence: '`bcos-ts alliance join` prints what differs. The candidate sent no request.',
    remedy: 'Ask the member for a new invitation, and tell it about the error.',
  },
  ALLIANCE_REFUSED: {
    cause:
      'The members computed that the statement is not valid, for example because the name is taken or the organisation may not vote.',
    evidence: 'The command prints the reason; exit code 1. The list of members is unchanged.',
    remedy: 'Follow the message. `bcos-ts alliance members` shows the members and open requests.',
  },
  ALLIANCE_WAITING: {
    cause:
      'Group 1, which contains the log of the alliance, makes no blocks. Usually too few members are online.',
    evidence:
      'The command names the offline members after 30 seconds; exit code 1. The statement is in the pool of the node.',
    remedy:
      'Ask these members to start their nodes. Then check with `bcos-ts alliance members` whether the statement has counted, and repeat it if not.',
  },
  ALLIANCE_STATEMENT: {
    cause: 'Bytes in the log of the alliance are not a signed statement of a supported kind.',
    evidence:
      'Thrown by `readStatement`. Agents ignore such entries, but stop acting if their own organisation has run a newer release.',
    remedy:
      'If your agent has stopped acting, install the newest release and restart it. If your organisation has never run a newer release, replace its root key as a stolen one.',
  },
  ALLIANCE_NO_AGENT: {
    cause: 'The agent of the organisation does not run, or does not answer.',
    evidence: 'Every command except `create` and `join` needs it; exit code 1.',
    remedy:
      'Run `start_all.sh` in the folder of the organisation, or name the folder with `--folder`. `agent/nohup.out` contains the messages of the agent.',
  },
}

/** The codes of the errors of this package. */
export type AllianceErrorCode = keyof typeof GUIDE

/** Cause and remedy of each error of this package. */
export const allianceErrorGuide: Readonly<Record<AllianceErrorCode, ErrorGuide>> = GUIDE
