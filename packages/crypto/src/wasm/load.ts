/** The WebAssembly functions in use. They are the same in browsers and in Node. */
interface WebAssemblyApi {
  readonly Module: new (bytes: Uint8Array<ArrayBuffer>) => object
  readonly Instance: new (module: object) => object
  compile(bytes: Uint8Array<ArrayBuffer>): Promise<object>
}

/** A compiled module of this package. It can be instantiated many times. */
export interface WasmSource<TExports> {
  /**
   * A new instance, or `undefined` where the platform has no WebAssembly or forbids it. The first call compiles
   * synchronously, which some browsers refuse on the main thread above 4 KB. Use `load` there.
   */
  instance(): TExports | undefined
  /** A new instance like that of `instance`, but compiled asynchronously. */
  load(): Promise<TExports | undefined>
}

function apiOfPlatform(): WebAssemblyApi | undefined {
  const platform: object = globalThis
  return Reflect.get(platform, 'WebAssembly')
}

const decode = (base64: string): Uint8Array<ArrayBuffer> =>
  Uint8Array.from(atob(base64), (letter) => letter.charCodeAt(0))

/** Compiles at first use and keeps the optimised code for later instances. */
export function wasmSource<TExports>(base64: string): WasmSource<TExports> {
  let compiled: object | undefined
  function instantiate(api: WebAssemblyApi, module: object): TExports {
    compiled = module
    // The exports are those of wasm/, which is compiled together with this file.
    const exports: TExports = Reflect.get(new api.Instance(module), 'exports')
    return exports
  }
  return {
    instance() {
      const api = apiOfPlatform()
      if (api === undefined) return undefined
      try {
        return instantiate(api, compiled ?? new api.Module(decode(base64)))
      } catch {
        // A content security policy or a limit of the main thread forbids the compilation.
        return undefined
      }
    },
    async load() {
      const api = apiOfPlatform()
      if (api === undefined) return undefined
      try {
        return instantiate(api, compiled ?? (await api.compile(decode(base64))))
      } catch {
        return undefined
      }
    },
  }
}
