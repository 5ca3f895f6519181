export type Optional<T> = { readonly [TName in keyof T]?: T[TName] | undefined }
