/** Runs the containers of the rendered chart as processes, with folders in place of volumes. */
import { type ChildProcess, execFile, execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { cpSync, existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { delimiter, join } from 'node:path'
import { promisify } from 'node:util'
import { COMMAND } from '../../support/chain-kit.ts'

export const CHART: string = join(import.meta.dirname, '../../../../../deploy/helm/bcos-ts-member')
const PATH = [process.env['BCOS_TS_HELM'] ?? [], process.env['PATH'] ?? []].flat().join(delimiter)
export const hasHelm: boolean = ['helm', 'kubernetes-validate'].every((name) =>
  PATH.split(delimiter).some((folder) => existsSync(join(folder, name))),
)

export const runTool = (name: string, ...args: readonly string[]): string =>
  execFileSync(name, args, { env: { ...process.env, PATH }, encoding: 'utf8', stdio: 'pipe' })

export type Files = Readonly<Record<string, string>>

interface Container {
  readonly command: readonly string[]
  readonly env: readonly { readonly name: string; readonly value: string }[]
  readonly livenessProbe: { readonly exec: { readonly command: readonly string[] } }
  readonly readinessProbe: Container['livenessProbe']
  readonly ports: readonly { readonly name: string; readonly containerPort: number }[]
}

/** A further template, with which Helm converts two of the others. */
const AS_JSON = `{{ $set := include (print .Template.BasePath "/statefulset.yaml") . | fromYaml }}
{{ $map := include (print .Template.BasePath "/scripts.yaml") . | fromYaml }}
json: {{ dict "containers" $set.spec.template.spec.containers "scripts" $map.data | toJson }}`

export class Pod {
  output = ''
  readonly #root = mkdtempSync(join(tmpdir(), 'bcos-ts-pod-'))
  readonly #containers: readonly [Container, ...Container[]]
  #running: readonly { readonly child: ChildProcess; readonly exit: Promise<unknown> }[] = []

  /** Throws unless the manifests fit the schemas of Kubernetes. */
  constructor(values: object, secrets: Files, volumes: Readonly<Record<string, Files>> = {}) {
    const at = (name: string): string => join(this.#root, name)
    const render = (...args: readonly string[]): string =>
      runTool('helm', 'template', 'bank', '-f', at('values.json'), ...args)
    writeFileSync(at('values.json'), JSON.stringify(values))
    writeFileSync(at('all.yaml'), render(CHART))
    runTool('kubernetes-validate', '--strict', at('all.yaml'))
    cpSync(CHART, at('chart'), { recursive: true })
    writeFileSync(at('chart/templates/json.yaml'), AS_JSON)
    const [, json = ''] = /^json: (.*)/m.exec(render(at('chart'))) ?? []
    const { containers, scripts } = JSON.parse(
      json.replaceAll(/"\/(?=data|scripts|secrets)/g, `"${this.#root}/`),
    )
    this.#containers = containers
    const bin = { 'bcos-ts': `#!/bin/sh\nexec '${process.execPath}' '${COMMAND}' "$@"\n` }
    for (const [volume, files] of Object.entries({ data: {}, scripts, secrets, bin, ...volumes })) {
      mkdirSync(at(volume))
      for (const [name, text] of Object.entries<string>(files))
        writeFileSync(at(`${volume}/${name}`), text, { mode: 0o700 })
    }
  }

  #optionsOf({ env }: Container) {
    const own = Object.fromEntries(env.map(({ name, value }) => [name, value]))
    const bin = join(this.#root, 'bin')
    const program = { PATH: bin + delimiter + PATH, BCOS_TS: join(bin, 'bcos-ts') }
    return { cwd: join(this.#root, 'data'), env: { ...process.env, ...own, ...program } }
  }

  start(): void {
    this.output = ''
    this.#running = this.#containers.map((container) => {
      const [program = '', ...args] = container.command
      const child = spawn(program, args, this.#optionsOf(container))
      for (const stream of [child.stdout, child.stderr])
        stream.on('data', (text) => (this.output += String(text)))
      return { child, exit: once(child, 'exit') }
    })
  }

  /** As `kubectl exec`. */
  async exec(...[program = '', ...args]: readonly string[]): Promise<string> {
    return (await promisify(execFile)(program, args, this.#optionsOf(this.#containers[0]))).stdout
  }

  passes(probe: 'livenessProbe' | 'readinessProbe'): Promise<boolean> {
    return this.exec(...this.#containers[0][probe].exec.command).then(
      () => true,
      () => false,
    )
  }

  /** Asks the port of JSON-RPC from outside. */
  fetch(path = '/ready', init?: RequestInit): Promise<Response> {
    const port = this.#containers[0].ports.find(({ name }) => name === 'rpc')?.containerPort
    return fetch(`http://127.0.0.1:${port}${path}`, {
      ...init,
      headers: { connection: 'close', 'content-type': 'application/json' },
    })
  }

  async stop(): Promise<void> {
    for (const { child } of this.#running) child.kill()
    await Promise.all(this.#running.map(({ exit }) => exit))
  }

  async dispose(): Promise<void> {
    await this.stop()
    rmSync(this.#root, { recursive: true, force: true, maxRetries: 10 })
  }
}
