/** The module of threads that call `serveDataJob`, and the data with which it finds the storage of a group. */
export interface ThreadProgram {
  readonly entry: URL
  readonly data: object
}
