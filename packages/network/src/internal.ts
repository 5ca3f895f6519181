/**
 * `@bcos-ts/network`, and what only sibling packages need of it. This entry promises nothing to other programs.
 * @module
 */
export * from './index.ts'
export { formatEndpoint, parseEndpoint } from './endpoint.ts'
export { encodeFrame, FrameDecoder } from './frame.ts'
export { networkErrorGuide } from './error-guide.ts'
export { createFlowControl, type FlowControl } from './flow-control.ts'
export { encodeTopicList, NO_TOPICS, openChallenges, withTopicList } from './peer-topics.ts'
export { snappyCompress, snappyUncompress } from './snappy.ts'
export { decodeNeighbours, decodeSegment } from './tunnel/messages.ts'
