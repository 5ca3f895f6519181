const ADVICE: Readonly<Record<string, string>> = {
  EADDRINUSE: 'another process holds the port',
  EADDRNOTAVAIL: 'this machine does not have that address; use 0.0.0.0 for all addresses',
  EACCES: 'this user is not allowed to open it; use a port of 1024 or more',
}

/** Advice for an operator when a port cannot be opened, by the error of the system. */
export function listenAdvice(error: unknown): string {
  const code = typeof error === 'object' && error !== null && 'code' in error ? error.code : ''
  return ADVICE[String(code)] ?? 'check address and port'
}
