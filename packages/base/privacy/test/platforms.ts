import { vi } from 'vitest'

declare const WebAssembly: { readonly Memory: { readonly prototype: { grow(): number } } }

function refuseMemory(): void {
  vi.spyOn(WebAssembly.Memory.prototype, 'grow').mockImplementation(() => {
    throw new RangeError('no memory')
  })
}

/** Where results must be the same, and how a test gets there. It restores mocks and globals afterwards. */
export const PLATFORMS: readonly (readonly [name: string, enter: () => void])[] = [
  ['with WebAssembly', () => {}],
  ['without WebAssembly', () => void vi.stubGlobal('WebAssembly', undefined)],
  ['when WebAssembly gets no more memory', refuseMemory],
]
