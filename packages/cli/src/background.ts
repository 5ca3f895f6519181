/** Lets this process continue after the end of its terminal, and while a full disk refuses its log. */
export function runInBackground(): void {
  // SIGHUP is ignored here, because Node.js resets the effect of nohup.
  process.on('SIGHUP', () => {})
  process.stdout.removeAllListeners('error').on('error', () => {})
}
