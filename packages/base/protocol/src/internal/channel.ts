/**
 * `@bcos-ts/protocol/channel`, and what only sibling packages need of it. This entry promises nothing to other programs.
 * @module
 */
export * from '../channel/index.ts'
export {
  AmopResult,
  blockTopicOf,
  CHANNEL_HEADER_BYTES,
  EventCode,
  isTopic,
  PrivateTopic,
  PUSH_SEQ,
  withTopic,
  writeChannelHeader,
} from '../channel/frame.ts'
