import type { ErrorGuide } from '@bcos-ts/common'

const GUIDE = {
  NETWORK_LISTEN_FAILED: {
    cause:
      'The node cannot open its P2P port. Another process uses it, or `p2p.listen_ip` does not belong to this host.',
    evidence:
      'The node does not start: `cannot listen on …` in `nohup.out` and in the log, exit code 1.',
    remedy:
      'Find the process that uses the port (`ss -ltnp`), or change `p2p.listen_port` and the `node.N` lines of the other nodes.',
  },
  NETWORK_DIAL_FAILED: {
    cause:
      'The node cannot connect to a configured peer. The peer does not run, a firewall blocks the connection, or the certificates belong to different chains.',
    evidence:
      'Log: `Connect failed`, once as a warning for each new reason, then at level debug; further attempts follow, finally every ten seconds.',
    remedy:
      '`ECONNREFUSED`: start the peer, or correct `node.N`. `ETIMEDOUT`: check the firewall. `unknown ca`, `self-signed certificate`: the nodes have different `ca.crt` files. `bcos-ts doctor` tries each step and shows the first one that fails.',
  },
  NETWORK_INVALID_CERTIFICATE: {
    cause:
      'Key and certificate of the node cannot be used: they do not match, use an unsupported curve, or are not PEM.',
    evidence:
      'The node does not start: `key and certificates of the node cannot be used: …`, exit code 1.',
    remedy:
      'Restore `node.key`, `node.crt` and `ca.crt` from the same source. `bcos-ts cert show conf/node.crt` shows the certificate.',
  },
  NETWORK_INVALID_NODE_ID: {
    cause: 'An entry of an allow or deny list is not a node id.',
    evidence:
      'Thrown to the program that sets the lists; in `config.ini` the same is CONFIG_INVALID_VALUE.',
    remedy:
      'A node id has 128 hexadecimal digits, without 0x: `bcos-ts node-id conf/node.crt`, or the file `node.nodeid`.',
  },
  NETWORK_INVALID_ENDPOINT: {
    cause: 'The address of a peer is invalid.',
    evidence:
      'Answer of `addPeers` or `erasePeers` (-32603), or thrown to the program that configures peers.',
    remedy: 'Write `host:port`, or `[address]:port` for IPv6.',
  },
  NETWORK_INVALID_FRAME: {
    cause:
      'Invalid data on the P2P port: another program or protocol, a length above 100 MiB, or damaged compression.',
    evidence: 'Log: `Connection closed … reason=invalid P2P frame: …`. Only that session ends.',
    remedy:
      'Look at the node behind the endpoint. All nodes must have a `supported_version` above 2.0.0-rc1.',
  },
  NETWORK_REQUEST_FAILED: {
    cause: 'A peer did not answer in time, its session ended, or too many requests to it are open.',
    evidence:
      'Log: `AMOP unicast failed, trying the next subscriber`, or `Topic list not received`.',
    remedy:
      'Nothing if it occurs rarely. Otherwise the peer or its network is overloaded: check its log.',
  },
  NETWORK_CONNECTION_REFUSED: {
    cause:
      'A program dialled a peer of `startPeer`, but has another suite or authority, or `isAllowed` refuses its key.',
    evidence: 'Given to `onProblem`, which writes a warning by default: `no connection from …`.',
    remedy:
      'Nothing for a stranger. Otherwise give both peers the same suite, and put the authority of each into `identity.ca` of the other.',
  },
  NETWORK_NOT_CONNECTED: {
    cause: 'A peer did not connect before the timeout, or the waiting peer has stopped.',
    evidence: '`waitFor` rejects. The message has the last failure of each address.',
    remedy: 'Start the other peer, and list the address of one of the two in `peers` of the other.',
  },
  NETWORK_QUEUE_FULL: {
    cause: 'A program sends faster than the receiver reads.',
    evidence: '`send` returns `false`, and `onProblem` gets this error at most once a minute.',
    remedy: 'Await `drain` and send the message again, or raise `queueBytesMax`.',
  },
  NETWORK_NO_LISTENER: {
    cause: 'A peer without a listener has received more than `queueBytesMax`.',
    evidence:
      '`onProblem` gets this error. The messages are kept, and their senders have to wait. After 20 s the connections close.',
    remedy: 'Call `onMessage`. To discard all messages, pass a function that does nothing.',
  },
  NETWORK_LISTENER_FAILED: {
    cause: 'A function given to `onMessage`, `onConnection` or `isAllowed` has thrown.',
    evidence: 'Given to `onProblem` at most once a minute, with the thrown error as `cause`.',
    remedy: 'Check each message in the listener, because an authenticated peer can send any bytes.',
  },
}

/** What `code` can be in the errors of this package. */
export type NetworkErrorCode = keyof typeof GUIDE

/** Cause and remedy for each error code of this package. */
export const networkErrorGuide: Readonly<Record<NetworkErrorCode, ErrorGuide>> = GUIDE
