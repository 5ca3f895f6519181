/** The names of all packages without the scope, such as `sdk`. The private ones are among them. */
export const PACKAGE_NAMES: readonly string[]
/** The path of a package from the root of the repository, with `/`, such as `packages/clients/sdk`. Throws for an unknown name. */
export function pathOf(name: string): string
/** The absolute path of a package. Throws for an unknown name. */
export function folderOf(name: string): string
