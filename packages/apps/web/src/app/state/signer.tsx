import { type Account, accountOf, type SigningAccount } from '@bcos-ts/sdk'
import { type ComponentChildren, createContext } from 'preact'
import { useContext, useEffect, useMemo, useRef, useState } from 'preact/hooks'
import { useChain } from './chain.ts'
import { storedKeys, useStoredKeys } from './keys.ts'

/** The opened key, kept in memory only. */
export interface Signer {
  readonly account: Account | undefined
  /** Whether the user is asked to open a key. */
  readonly isAsking: boolean
  /** The opened account. Asks the user to open one if necessary; `undefined` when the user declines. */
  readonly request: () => Promise<Account | undefined>
  readonly open: (secretKey: Uint8Array) => void
  readonly decline: () => void
  readonly lock: () => void
}

const SignerContext = createContext<Signer | undefined>(undefined)

const LOCK_MS = 15 * 60_000

export function useSigner(): Signer {
  const signer = useContext(SignerContext)
  if (signer === undefined) throw new Error('only pages of a chain use the signer')
  return signer
}

/** Whether this browser still stores the key of an account. A key signs only while it is stored, and any tab can remove it. */
export const isStored = ({ address, suite }: SigningAccount): boolean =>
  storedKeys(suite.name).some((key) => key.address === address)

export function SignerProvider({ children }: { readonly children: ComponentChildren }) {
  const { suite } = useChain()
  const [opened, setOpened] = useState<Account>()
  const account = useStoredKeys(suite.name).some(({ address }) => address === opened?.address)
    ? opened
    : undefined
  const [isAsking, setAsking] = useState(false)
  const answer = useRef<(account: Account | undefined) => void>(undefined)
  // The current account is kept in a ref, because an outcome that offers to send again outlives the page that has asked for the key.
  const latest = useRef(account)
  latest.current = account
  const finish = (next?: Account): void => {
    setAsking(false)
    answer.current?.(next)
    answer.current = undefined
  }
  const signer = useMemo<Signer>(
    () => ({
      account,
      isAsking,
      request: () => {
        if (latest.current !== undefined) return Promise.resolve(latest.current)
        finish()
        setAsking(true)
        return new Promise((resolve) => {
          answer.current = resolve
        })
      },
      open: (secretKey) => {
        const next = accountOf(secretKey, suite)
        setOpened(next)
        finish(next)
      },
      decline: () => finish(),
      lock: () => setOpened(undefined),
    }),
    [account, isAsking, suite],
  )
  useEffect(() => {
    // A removed key also leaves the memory.
    const timer = setTimeout(() => setOpened(undefined), account === opened ? LOCK_MS : 0)
    return () => clearTimeout(timer)
  }, [account, opened])
  useEffect(() => {
    // Leaving the page declines an open request for a key: a passphrase must not send what another page has asked for.
    const decline = (): void => finish()
    addEventListener('hashchange', decline)
    return () => removeEventListener('hashchange', decline)
  }, [])
  return <SignerContext.Provider value={signer}>{children}</SignerContext.Provider>
}

const NO_ONE = '0'.repeat(40)

/** An account that cannot sign, for the services of the SDK, which need an account also for reading. */
export function useReader(): SigningAccount {
  const { suite } = useChain()
  return useMemo(
    () => ({
      address: NO_ONE,
      publicKey: new Uint8Array(64),
      suite,
      sign: () => Promise.reject(new Error('an account that only reads cannot sign')),
    }),
    [suite],
  )
}
