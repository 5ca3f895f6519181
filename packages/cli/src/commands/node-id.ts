import { certificateFileOf } from '@bcos-ts/provision/internal/organisation'
import { nodeIdOfFile } from '@bcos-ts/shell/internal'
import type { CommandContext } from './context.ts'

export function addNodeId({ program, terminal }: CommandContext): void {
  program
    .command('node-id')
    .argument('<file>', 'node.key, node.crt, gmnode.key, …')
    .action(async (file: string) => {
      terminal.print(await nodeIdOfFile(certificateFileOf(file)))
    })
}
