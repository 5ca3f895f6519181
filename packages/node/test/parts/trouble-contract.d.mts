import type { NativeContract } from '@bcos-ts/precompiled'

export const TROUBLE: string
export const trouble: NativeContract
export function troubleCall(name: 'waitFor' | 'endThread', file: string): Uint8Array
