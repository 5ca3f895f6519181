/**
 * The texts of the findings about a node. Words in braces are replaced by values.
 * @module
 */
import type { ExtensionName } from '@bcos-ts/protocol'
import { PRODUCTION_TEXTS } from './production-texts.ts'

const TEXTS = {
  error: '{message} ({code})',
  errorRemedy: '{advice}',
  peerConnected: 'connected, {node} of {issuer}, {protocol} on {curve}',
  peerAccepts: '{node} of {issuer}, {protocol} on {curve}',
  groupRunning: 'group {group}: running',
  groupRole: 'group {group}: role',
  groupGenesis: 'group {group}: genesis',
  groupSealers: 'group {group}: sealers',
  groupHeight: 'group {group}: height',
  groupClock: 'group {group}: clock',
  groupProgress: 'group {group}: progress',
  keyCheck: '{name}: key and certificate',
  chainCheck: '{name}: certificate chain',
  keyForeign: 'the key belongs to another certificate',
  keyForeignRemedy:
    'Put key and certificate back as they were made together; do not mix those of two nodes.',
  keyFits: 'belong together: {subject}',
  damagedRemedy: 'The files are damaged or of another kind: copy them again.',
  chainValid: '{count} certificates lead to {root}',
  chainRemedy:
    "Expired: renew the certificate with its agency. Unknown issuer or bad signature: use node.crt (with the agency's certificate behind it) and ca.crt of one chain.",
  validityCheck: '{name}: validity',
  expired: 'the certificate {subject} expired on {day}',
  expires: 'the certificate {subject} expires on {day}',
  validUntil: 'until {day}',
  renewRemedy: 'Renew it with the authority that issued it, and restart.',
  groupDatabase: 'group {group}: database',
  databaseEmpty: '{place}, empty',
  databaseHeight: '{place}, up to block {height}',
  databaseEmptied: '{place}, empty, but this node has written block {written}',
  databaseBehind: '{place}, up to block {height}, but this node has written block {written}',
  databaseForeign: '{place} has the chain of another genesis',
  tablesHiddenMany: 'SQL does not see all rows of {tables} and {more} more',
  tablesHidden: 'SQL does not see all rows of {tables}',
  groupTables: 'group {group}: tables',
  databaseForeignRemedy:
    'Set another db_name in group.N.ini: each group of each node has its own database.',
  databaseBehindRemedy:
    'The database has gone back. Use the server that has all blocks, or let the node fetch them from its peers. If no member has them, see "Blocks that nobody has" in docs/operating/data.md.',
  tablesHiddenRemedy:
    'The node has all rows. Read these tables through a node or a query server; docs/guides/sql-storage.md says why.',
  diskCheck: 'disk',
  diskForbidden: 'this user may not write to {folder}',
  diskFull: '{folder} takes nothing: {reason} ({code})',
  diskFree: '{size} GiB free for data',
  diskFullRemedy:
    'Free space, or repair the file system and mount it for writing. A running node continues by itself; start a node that has ended.',
  diskFilling: '{size} GiB free for data; full in {days} days at the pace of the last weeks',
  diskLowRemedy:
    'Add room before it is full, or move old blocks away with storage.archive and storage.keep_blocks.',
  groupEngine: 'group {group}: storage engine',
  levelDbLarge: 'LevelDB has {size} GiB of rows, which makes each transaction slower',
  levelDbRemedy:
    'Stop the node, and run "bcos-ts move FOLDER -g {group} --to embedded --engine rocksdb".',
  fileDamaged: '{file} is damaged: {reason}',
  databaseDamagedRemedy:
    'Stop the node, rename the folder {folder}, keep the votes beside it, and start the node: it downloads the blocks from its peers. In a group with one node, restore a backup instead.',
  votesDamagedRemedy:
    'At its start, the node renames a damaged file of votes to votes.N.damaged, and sits out the block on which it may have voted. Keep all other sealers running, and check the disk. Then delete votes.N.damaged.',
  serverDamaged: 'rows on the database server are damaged: {reason}',
  serverDamagedRemedy:
    'Stop the node, set a new storage.db_name in group.{group}.ini, and start it: it downloads the blocks from its peers. In a group with one node, restore a backup there first.',
  archiveDamaged: 'the archive is damaged ({file}): {reason}',
  groupArchive: 'group {group}: archive',
  archivedUpTo: 'has {last} of {height} blocks',
  archiveLost: 'block {block} has left the database, and {place} has no intact file with it',
  archiveLostRemedy:
    'Bring the files of the archive back, or restore a backup. Until then, their blocks cannot be read.',
  archiveStuck: 'takes no further blocks: {reason}',
  archiveRemedy: 'Older blocks fill the database meanwhile. The node tries again each minute.',
  archiveForeignRemedy:
    'It has blocks that this node lacks. If they are abandoned or of another node, name a new, empty archive.',
  groupData: 'group {group}: data',
  dataNone: 'none yet',
  dataHeight: 'of this genesis, up to block {height}',
  groupsCheck: 'groups',
  noGenesis: 'conf has no group.N.genesis',
  noGenesisRemedy: 'Put the genesis file of a group, the same as on its members, into conf.',
  groupStatus: 'it is {status}',
  groupNotRun: 'the node does not run it',
  noRole: 'this node is neither sealer nor observer of it',
  startGroupRemedy:
    'Call startGroup for it, or restart the node; queryGroupStatus says why it does not run.',
  noRoleRemedy:
    'The owner of the group calls addObserver of Consensus (0x1003) with this node id; later addSealer.',
  genesisEqual: 'block 0 is that of group.N.genesis, {hash}…',
  genesisDiffers: 'block 0 is {stored}, but the file makes 0x{configured}',
  genesisRemedy:
    'The file was changed after the chain began: put back the one that all members have.',
  isSealer: 'sealer, one of {count}',
  assignedNodeAnswers: 'another node of this organisation executes it, and has block {height}',
  assignedNodeSilent: 'it is assigned to another node of this organisation, which does not answer',
  assignedNodeRemedy: 'Start that node, or take the group back: bcos-ts group assign {group} first',
  isObserver: 'observer of {count} sealers',
  sealersHeard: 'all {count} are heard; others forward the votes of {names}',
  sealersConnected: 'all {count} are connected',
  sealersTooFew: '{present} of {count} connected, {needed} needed; missing {names}',
  sealersMissing: '{present} of {count} connected; missing {names}',
  sealersRemedy: 'Start the sealers that are missing, and see the rows of the peers.',
  notReported: 'the node does not report it',
  genesisForeign: '{count} members have another genesis',
  resultDiffers: 'block {block} has another result here than in the group',
  soleSealerRemedy:
    'See "The only sealer", or with several sealers "A fork in Raft", in docs/operating/data.md.',
  heightEqual: 'block {block}, as far as {count} members',
  heightSyncing: 'block {block} of {best}, synchronising',
  waitRemedy: 'Wait: it catches up.',
  heightStuck: 'block {block} of {best}, and does not catch up',
  heightRemedy:
    'See its log for "block cannot be added". Without that line, check whether its disk or database server still completes writes.',
  slowStorageRemedy:
    'It reports that its storage is slow or hangs. Check its disk or database server.',
  resultRemedy: 'Run bcos-ts difference: it names the first receipt and row that differ.',
  genesisForeignRemedy:
    'All members need the same group.N.genesis; those that differ are another chain.',
  blockUnreadable: 'the latest block cannot be read',
  blockInFuture: 'the latest block is {seconds} s in the future of this host',
  clockAgrees: 'it agrees with the other members',
  clockBehind: 'it is {seconds} s behind the clocks of the other members',
  clockAhead: 'it is {seconds} s ahead of the clocks of the other members',
  clockRemedy: 'Let all hosts take their time from a time server (NTP).',
  groupContracts: 'group {group}: native contracts',
  contractsEqual: 'the same on all nodes that have reported: {count}',
  contractsReady:
    'all nodes have the version that begins at block {block}: {count}; the height is {height}',
  contractLacking:
    'this node has a version of {contract} from block {block}, which is missing on {names}',
  contractExtra: 'this node lacks a version of {contract} from block {block}, which is on {names}',
  contractOtherCode:
    'the version of {contract} from block {block} has other code on {names} than on this node',
  contractOtherSince:
    'the same version of {contract} begins at block {block} on this node, but at block {otherBlock} on {names}',
  contractsComingRemedy:
    'Give all nodes the same module of parts, and restart them, before block {block}; the height is {height}. If that comes too soon, give the version a later "since" on all nodes.',
  contractsPastRemedy:
    'That block has passed. Give the nodes that differ from most sealers the module of those sealers, and restart them. Otherwise they stop at the first block with another result.',
  contractsSplitRemedy:
    'That block has passed, and there is no majority to follow: at most {count} of {total} sealers have reported the same versions. Agree with the other members on one module of parts, give it to all nodes, and restart them. Otherwise the group stops at the first block with different results.',
  contractsUnreported:
    'a version begins at block {block}, and it is not known whether these nodes have it: {names}',
  contractsUnreportedRemedy:
    'Start these nodes with the same module of parts before that block. C++ nodes cannot load it.',
  engineRests: 'the engine "{engine}" may rest while no transaction comes',
  onlySealers: 'only sealers see views pass while no transaction comes',
  notWorking: 'it is not the turn of this sealer to work',
  leads: '{leader}… leads',
  noLeader: 'this node knows no leader',
  noLeaderRemedy: 'A majority of the sealers must be connected: see the rows of sealers and peers.',
  advances: 'from block {fromBlock}, view {fromView} to block {block}, view {view}',
  standsStill: 'stands still at block {block}, view {view}',
  standsStillRemedy: 'Sealers do not agree: see the rows of sealers and clock.',
  stallBehind: 'no block for {seconds} s while transactions wait: other nodes have later blocks',
  stallQuorum: 'no block for {seconds} s while transactions wait: too few sealers are connected',
  stallLink:
    'no block for {seconds} s while transactions wait: data queue up on a link to a sealer',
  stallLinkRemedy:
    'Check the bandwidth between the sealers, and whether all of them read their connections.',
  stallVotes:
    'no block for {seconds} s while transactions wait: this node does not vote yet, because it has lost votes or blocks',
  doesNotVote: 'this node does not vote yet, because it has lost votes or blocks',
  stallVotesRemedy:
    'Start all other sealers. If they all run and make no block, see "Lost votes" in docs/operating/data.md.',
  stallElections: 'no block for {seconds} s while transactions wait: the sealers keep no leader',
  stallElectionsRemedy:
    'Run bcos-ts doctor on the other sealers. Lost votes, slow links, slow disks and wrong clocks make leaders fail.',
  stallLeader: 'no block for {seconds} s while transactions wait: the leader makes no block',
  stallLeaderRemedy: 'Read the log of the leader. If you restart it, another sealer leads.',
  groupDropped: 'group {group}: dropped transaction',
  groupSetAside: 'group {group}: transaction set aside',
  defectResults:
    'sealers got different results for {hash}, a call of {selector} at {contract}, {minutes} min ago',
  defectResultsRemedy:
    'Correct the native contract: it must not use the clock, randomness or a variable outside of its state. All nodes need the same version.',
  defectException: '{hash}, a call of {selector} at {contract}, threw an error {minutes} min ago',
  defectExceptionRemedy:
    'Search the log for "A defective transaction is set aside", and correct the contract. After a stack overflow, limit its recursion.',
  defectTimeout:
    '{hash}, a call of {selector} at {contract}, did not end in time {minutes} min ago',
  defectTimeoutRemedy:
    'Split the work into several transactions, or raise the system parameter consensus_timeout.',
  groupSlowSealer: 'group {group}: slow sealer',
  sealerSlow: '{sealer} is much slower than the others, and is passed over as leader',
  sealerSlowRemedy:
    'Its operator should check its disk, its load and its links. It leads again when it has recovered.',
  stallSealers:
    'no block for {seconds} s while transactions wait: the sealers make no block, or lack these transactions',
  stallSealersRemedy: 'Run bcos-ts doctor on a sealer.',
  filesCheck: 'configuration files',
  noFile: 'there is no {file}',
  noFileRemedy: 'Name the folder of a node: the one with config.ini.',
  filesReadOne: 'config.ini and 1 group are read',
  filesRead: 'config.ini and {count} groups are read',
  noEffectRemedy: 'Remove what has no effect, or see why it has none.',
  processCheck: 'process',
  noAnswer: 'no node answers at JSON-RPC port {port}',
  otherNode: 'another node, {id}…, answers at JSON-RPC port {port}',
  answers: 'runs, and answers at JSON-RPC port {port}',
  portsAndDataCheck: 'ports and data',
  mayStart: 'they are examined only on request, because the node may be about to start',
  notRunning: 'the node does not run',
  hasEnded: 'it was started, and has ended by itself',
  isStopped: 'the node is stopped',
  hasEndedRemedy: 'nohup.out and the newest file in log/ say why it ended; then run start.sh.',
  twinWaits: 'this twin waits until the databases are free',
  keyHasCopy: 'the root key can recover a lost node key',
  awaitsImport: 'not yet; the first start imports the data of the C++ node',
  isStoppedRemedy: 'Run start.sh.',
  runningCheck: 'running',
  otherNodeRemedy:
    'Two folders name one port: give one of them other ports. Or the key of this node was changed while it ran: restart it.',
  releaseCheck: 'release',
  release: '{release}, chain format {format}',
  oldAssets:
    'assets of version 1 are allowed, in which a contract can act for its caller and payments leave no record',
  oldAssetsRemedy:
    'Update all nodes of the group. Then run upgradeHiddenGroup in the console, with an account that may change the system configuration.',
  groupRules: 'group {group}: rules',
  toleratesUnsafe: '{key} is off, so this node votes for unsafe transactions',
  removeKeyRemedy: 'Remove the key from group.{group}.ini, and restart the node.',
  noDirectCalls:
    'it has ethereum without direct_calls: a contract that an account calls or pays has the permissions of this account, and only the policy of the sealers keeps it from administering the group',
  noDirectCallsRemedy:
    'Update all nodes of the group. Then vote: bcos-ts extension propose direct_calls -g {group}',
  noWorkReceipts:
    'it has ethereum without work_receipts: an Ethereum transaction above the limit of work gets no receipt and keeps its nonce unused, so the later transactions of its account cannot follow',
  noOwnership:
    'it lacks the extension ownership: any member can register a stolen key again, the assets of a lost key stay lost, a new root key loses its documents, and one party can lock a vault or erase a document before the regulator has it',
  noAssetCreators:
    'it lacks the extension asset_creators: if the regulator loses its viewing key, an asset of "asset create" cannot get a new auditor',
  noSafeRules:
    'it lacks the extension safe_rules: any account writes a table without an access list, a contract sees any value that a sender claims, and a stranger can add a version to a name of CNS',
  noSafeRules2:
    'it lacks the extension safe_rules_2: a replaced key of the owner can come back, the contracts of one deployer cannot share a table, votes end after 10,000 blocks, and only the sealers keep a contract from changing foreign rows',
  noSafeRulesRemedy:
    'Update all nodes of the group. Then run: bcos-ts extension adopt CHAIN_FOLDER. In an alliance, run: bcos-ts extension propose {name} -g {group} --folder FOLDER',
  openTables: 'every account can write {count} of its tables from before safe_rules: {tables}',
  openTablesRemedy:
    'For each, type in the console: assignTable TABLE OWNER. OWNER is the contract that writes the table, or else its account.',
  tablesUnlisted:
    'the tables of its encrypted database could not be listed, so every account may still write those from before safe_rules; "bcos-ts extension adopt CHAIN_FOLDER" lists them without a time limit',
  noCommittee:
    'it has no committee, so any account can remove its sealers, or make itself the committee',
  noCommitteeRemedy:
    'Run: bcos-ts extension adopt CHAIN_FOLDER. With C++ nodes, type grantCommitteeMember ACCOUNT in the console instead.',
  noExtension: 'it lacks the extension {name}, which a new group would have',
  noExtensionRemedy:
    'Update all nodes of the group. Then vote: bcos-ts extension propose {name} -g {group}. Add --folder with the folder of an organisation, or --rpc with the address of a node.',
  acceptsUnproven:
    'after {seconds} seconds it accepts a block without proof of its commit, so one dishonest sealer can lead it to a fork',
  acceptsUnprovenRemedy:
    'If all sealers run bcos-ts, set undecided_wait=0 under [sync] in group.{group}.ini, and restart the node. With C++ sealers, set cpp_members=true there.',
  chainIdsCheck: 'Ethereum chain ids',
  sharedChainId:
    'the groups {groups} have the chain id {id}, or a signed proposal for it: a transaction for one of them can be repeated in the others',
  sharedChainIdRemedy:
    'A chain id cannot be changed. Apply no proposal for it. Where two groups have it, let no account hold value or rights in both.',
  groupDocuments: 'group {group}: documents',
  documentsIntact: '{count} on this node; {checked} were read now, and are intact',
  documentsDamaged: 'damaged on this node: {count}, such as {id}',
  documentsMissing: 'missing on this node: {count}, such as {id}',
  documentsRemedy:
    'The node keeps asking the other parties. If this stays, check that their nodes run and are connected, or restore a backup with its key conf/documents.N.key.',
  documentsUndelivered: 'sent, but a recipient could not get them: {count}, such as {id}',
  documentsUndeliveredRemedy:
    'getDocument in the console names the recipient. Its node needs a connection or a tunnel to a party. If no party has it any more, erase it, and let the sealers vote with waiveDocument.',
  documentsUnreleased: 'erased, but kept for a former regulator: {count}, such as {id}',
  documentsUnreleasedRemedy:
    'getDocument in the console names it. Unless it only gets a new root key, let the sealers vote with releaseRegulator.',
  documentsStranded:
    'sent to a regulator key that has left the group, so this node cannot fetch them: {count}, such as {id}',
  documentsStrandedRemedy:
    'A new root key gets them when the group has the extension ownership, and the sealers have voted on that key. If the key was that of another regulator, let them vote with releaseRegulator.',
  documentsUnread: 'the node has not yet looked for {count} of them',
  documentsUnreadRemedy: 'Run the check again in some minutes.',
  documentsFault: 'they cannot be stored or read: {reason}',
  documentsFaultRemedy:
    'Free space on the disk, or repair the named file. The node then continues by itself.',
  groupAssets: 'group {group}: hidden assets',
  noCallAnswer: 'the node does not answer the call',
  newAssets: 'version 2',
  agentCheck: 'agent of the alliance',
  agentRuns: 'runs, and knows {count} members',
  linkCheck: 'link of {asset} from {group} to {otherGroup}',
  transfersOverdue: 'overdue transfers: {count}; the oldest is {transfer}',
  transfersOverdueRemedy: '"bcos-ts transfers -g {group}" says why they wait.',
  stockLow: 'low stock: the account transfers in {group} cannot pay the limit of one day',
  stockLowRemedy:
    'Transfers above the stock are returned. Issue or pay {asset} to that account in {group}, or lower the limit with "bcos-ts asset link".',
  lostOrder: 'it is stopped, because {otherGroup} has lost the order of the transfer {transfer}',
  lostOrderRemedy:
    'The receiver has the money in {group}, so do not send it again. Let the payer pay the account transfers in {otherGroup}, without --to-group. Then run "bcos-ts asset link" again, with --corrected.',
  lostDelivery:
    'it is stopped, because {otherGroup} has lost the delivery of the transfer {transfer}',
  lostDeliveryRemedy:
    'The payer has paid in {group}. Run "bcos-ts transfers end {transfer} -g {group}" with --deliver or --return. Then run "bcos-ts asset link" again, with --corrected.',
  spareSealerCheck: 'loss of a sealer',
  noSpareSealer: 'these groups pause whenever one sealer is down or restarts: {groups}',
  noSpareSealerRemedy:
    'Give each group that matters four sealers, and keep a backup of the root key.',
  agentRemedy: 'See agent/nohup.out in the folder of the organisation.',
  agentSilent: 'it does not answer, so the node does not follow changes of the members',
  agentSilentRemedy: 'Run {script}.',
  peersCheck: 'peers',
  ownUnreadable: 'the certificate or the key of the node cannot be read',
  noPeers: 'config.ini names no other node',
  noPeersRemedy: 'A node alone seals only where it is the only sealer: add node.N lines to [p2p].',
  memberCheck: 'peer {endpoint} ({name})',
  peerCheck: 'peer {endpoint}',
  peerInbound:
    'connected from its side or through a tunnel; its own port cannot be reached from here',
  peerIndirect: 'it runs, but neither side can reach the other',
  peerIndirectRemedy:
    'One of the two opens its P2P port, or both and a third node set p2p.enable_tunnels=true and restart. Until then, a common group needs a third sealer that both reach.',
  memberRemedy:
    'Ask {name} to start its node, to open its port, or to announce its address with: bcos-ts alliance move',
  tcpRemedy: 'Start that node, open the firewall, or correct the node.N line.',
  tcp: 'TCP: {reason}',
  tls: 'TLS: {reason}',
  tlsRemedy:
    'Compare ca.crt and the certificates of both nodes, and the lists of that node; check that the port is the P2P port of a node.',
  peerForeign:
    "its certificate does not lead to this node's authority: {reason}; it was issued by {issuer}",
  peerForeignRemedy:
    'It belongs to another chain, or its certificate has expired: give both nodes certificates of one authority.',
  peerNoNode: 'its certificate is not that of a node',
  peerNoNodeRemedy: 'Check that the port is a P2P port.',
  denied: 'node id {id}… is on the deny list of this node',
  notAllowed: 'node id {id}… is not on the allow list of this node',
  listsRemedy:
    'Change certificate_blacklist or certificate_whitelist in config.ini, then run scripts/reload_whitelist.sh.',
  backupsCheck: 'backups',
  backupPlaceCheck: 'place of backups',
  backupKeysCheck: 'keys in backups',
  backupsUnerased: 'the destination keeps erased documents, because it is locked or has versions',
  backupsUnerasedRemedy:
    'Wait for the end of its retention, or grant s3:DeleteObject, s3:ListBucketVersions and s3:DeleteObjectVersion.',
  backupGroupsCheck: 'groups in backups',
  backupsElsewhere:
    'a further node executes these groups, and after its loss the other members supply their blocks and documents: {groups}',
  backupsNone: 'none are set up, so the keys of this organisation are lost with this machine',
  backupsNoneRemedy: 'Run: bcos-ts alliance backup --backup-to DIR --folder {folder}',
  backupsFail: 'the last one has failed: {reason}',
  backupsNotReadBack: 'the last one could not be read back: {reason}',
  backupsNotYet: 'no complete one was written and read back yet',
  backupsOld: 'the last complete one is {minutes} minutes old',
  backupsRemedy:
    'Check that node and agent run, and that the destination has room. Then run: bcos-ts alliance backup --folder {folder}',
  backupsRecent: 'complete and read back {minutes} minutes ago, in {place}',
  backupsSameDisk: '{place} is on the same disk as the organisation',
  backupsSameDiskRemedy:
    'Choose another machine or a bucket: bcos-ts alliance backup --backup-to DIR --folder {folder}',
  backupsLost: 'missing or damaged on this machine: {files}',
  backupsLostRemedy: 'The backups keep them. Run: bcos-ts recover FILE --folder {folder}',
  backupsLeftOut: 'too large or unreadable, and in no backup: {files}',
  backupsLeftOutRemedy: 'Let the agent read them, or move them out of the folder.',
  backupsInHardware:
    'missing, because they are in an HSM: {files}. Back them up with the tools of that HSM',
  memberRefusesRemedy:
    'If this folder comes from a backup, its node key may have been replaced since. Run "bcos-ts recover FILE", or "bcos-ts alliance recover --folder {folder}"; add --from with the address of a member if none answers. Otherwise another node runs with this key, or the organisation is no member any more.',
  peerSilent: 'TLS is fine, but it says nothing',
  peerSilentRemedy: 'Look at the log of that node.',
  peerRefuses: 'it closes the connection after TLS: it refuses this node',
  peerRefusesRemedy:
    "Its allow or deny list is against this node (see its log: 'Connection refused', level debug), or another node runs with this node's key.",
  peerFrames: 'it speaks another form of frames',
  peerFramesRemedy:
    'Check that the port is the P2P port, and that its supported_version is above 2.0.0-rc1.',
  portCheck: 'port {port} ({name})',
  portSilent: 'the node runs, but does not listen there',
  portOwn: 'taken by this node',
  portFree: 'free; the node does not run',
  portTaken: 'the node does not run, and its port cannot be opened: {reason}',
  accessCheck: 'access',
  accessOpen:
    'everybody who reaches {host}:{port} can read all groups and send transactions, without a limit',
  accessOpenRemedy:
    'Set rpc.anonymous_methods, rpc.tls_cert and rpc.tls_key in config.ini and give clients tokens (bcos-ts token create), or listen only on 127.0.0.1.',
  accessPlain: 'tokens and answers travel to and from {host}:{port} without encryption',
  accessPlainRemedy:
    'Set rpc.tls_cert and rpc.tls_key in config.ini, unless only a proxy in a private network reaches the port.',
  accessIgnored: 'the running node serves every client, although config.ini has rules',
  accessIgnoredRemedy: 'Restart the node, with a release that has tokens.',
  accessRules: 'methods for clients without a token: {methods}',
  tokenRefused: 'a node answers at port {port}, but not with local.token of this folder',
  tokenRefusedRemedy:
    'Run the command as the user of the node. The node must be able to write that file, and no other node may have its port.',
  tlsCheck: 'TLS of JSON-RPC',
  renewTlsRemedy: 'Replace the files of rpc.tls_cert and rpc.tls_key. The node needs no restart.',
  stalled: 'port {port} accepts connections, but the node does not answer in {seconds} s',
  stalledRemedy:
    'Run doctor again in a minute. If this stays, look at the load of the machine, the disk and the log, and whether the process is suspended. "ss -ltnp" shows which process holds the port.',
  tlsFlaw: 'clients refuse rpc.tls_cert: {reason}',
  tlsNoIssuer:
    'rpc.tls_cert lacks the certificate of its issuer {issuer}, so only clients that trust this issuer directly can connect',
  tlsNoIssuerRemedy:
    'Append the certificate of the issuer to the file. A root certificate does no harm there.',
  tlsKept: 'the node uses another certificate than that in rpc.tls_cert',
  tlsKeptRemedy:
    'Its log says why, after "JSON-RPC keeps its certificate". Correct the file, or restart the node if the change is intended.',
  issuerCheck: 'issuer of JWT',
  issuerKeys: 'keys for tokens of {issuer}: {count}',
  issuerNoKeys: 'rpc.jwt_keys has no public key for signatures, so every JWT is refused',
  issuerRemedy:
    'Correct rpc.jwt_keys, or check that this machine reaches the issuer. A running node keeps the last keys of an address for a day.',
  issuerNoClaim: 'every JWT for this audience gets {methods}, also one without a role',
  issuerNoClaimRemedy:
    'Name the claim with the rights in rpc.jwt_methods_claim, such as roles or scope.',
  managementCheck: 'management',
  managementOff: 'groups are not changed through JSON-RPC',
  managementToken: 'over HTTP only with the token of the node',
  managementOpen: 'everybody who can connect to {host}:{port} can stop groups and change peers',
  managementRemedy:
    'Set rpc.management=token in config.ini and restart the node, unless 2.x clients manage it over HTTP.',
  portSilentRemedy: 'config.ini was changed after the start: restart the node.',
  portTakenRemedy:
    'Change the address or the port in config.ini; the node.N lines of the others name the P2P port too. "ss -ltnp" shows which process holds a port, "ip addr" which addresses this machine has.',
}

type Code = keyof typeof TEXTS | keyof typeof PRODUCTION_TEXTS

/** The English text of each finding, by its code. */
export const MESSAGES: Readonly<Record<Code, string>> = { ...TEXTS, ...PRODUCTION_TEXTS }

/** A text of a finding, in a form that can be translated. */
export interface Message {
  readonly code: Code
  readonly values: Readonly<Record<string, string>>
}

/** The extensions that have their own texts for a group that lacks them. */
const MISSING: Partial<Record<ExtensionName, readonly [detail: Code, remedy: Code]>> = {
  direct_calls: ['noDirectCalls', 'noDirectCallsRemedy'],
  work_receipts: ['noWorkReceipts', 'noExtensionRemedy'],
  ownership: ['noOwnership', 'noExtensionRemedy'],
  asset_creators: ['noAssetCreators', 'noExtensionRemedy'],
  safe_rules: ['noSafeRules', 'noSafeRulesRemedy'],
  safe_rules_2: ['noSafeRules2', 'noSafeRulesRemedy'],
}

/** What it means that a group lacks an extension which a new group would have, and the remedy. */
export function sayMissing(name: ExtensionName, group: number): readonly [Message, Message] {
  const [detail, remedy] = MISSING[name] ?? ['noExtension', 'noExtensionRemedy']
  return [say(detail, { name }), say(remedy, { name, group })]
}

export function say(
  code: Code,
  given: Readonly<Record<string, string | number | undefined>> = {},
): Message {
  return {
    code,
    values: Object.fromEntries(Object.entries(given).map(([name, value]) => [name, String(value)])),
  }
}
