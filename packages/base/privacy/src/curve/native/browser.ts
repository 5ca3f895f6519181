/**
 * Browsers have no native engines.
 * @module
 */
import type * as Native from './node.ts'

export const nativePoints: typeof Native.nativePoints = () => undefined
export const x64PointSums: typeof Native.x64PointSums = () => undefined
