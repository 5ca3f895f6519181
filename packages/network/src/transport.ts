export type {
  Connection,
  ConnectionHandler,
  PeerIdentity,
  Transport,
} from '@bcos-ts/protocol/ports'
