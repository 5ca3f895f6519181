/**
 * Frames of the channel protocol, which SDKs and nodes speak with each other (protocol/channel).
 *
 * @example
 * ```ts
 * import { ChannelFrameDecoder, encodeChannelFrame } from '@bcos-ts/protocol/channel'
 *
 * const decoder = new ChannelFrameDecoder()
 * decoder.push(bytes)
 * for (let next = decoder.next(); next !== undefined; next = decoder.next()) answer(next)
 * ```
 * @module
 */
export {
  type ChannelFrame,
  ChannelFrameDecoder,
  ChannelType,
  decodeChannelFrame,
  encodeChannelFrame,
  splitTopic,
} from './frame.ts'
