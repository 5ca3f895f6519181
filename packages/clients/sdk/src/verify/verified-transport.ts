import { isBcosError } from '@bcos-ts/common'
import { pushedRefusal } from '../client/refusal.ts'
import type { PushTransport, Transport } from '../transport.ts'
import type { AnswerVerifier, AnswerVerifierInit } from './answer-verifier.ts'
import { noteHeldBack } from './held-back.ts'

/** Methods that return `null` for a transaction that is not in a block yet. */
const OF_A_TRANSACTION = /^getTransaction(?:Receipt)?(?:ByHash)?(?:WithProof)?$/

/** Wraps a transport so that its answers about one group are verified. */
export function verifiedTransport(init: AnswerVerifierInit): Transport {
  const { transport } = init
  let verifier: AnswerVerifier | undefined
  // The verifier is loaded on demand, so a page that trusts its node does not download it.
  const ask: Transport['request'] = async (method, params) => {
    if (verifier === undefined) {
      const loaded = await import('./answer-verifier.ts')
      verifier ??= new loaded.AnswerVerifier(init)
    }
    return verifier.request(method, params)
  }
  const verified: Transport = {
    request: async (method, params) => {
      if (!OF_A_TRANSACTION.test(method)) return ask(method, params)
      let reason: Error | undefined
      try {
        return await ask(method, params)
      } catch (error) {
        const cause = isBcosError(error, 'SDK_UNVERIFIED') ? error.cause : undefined
        if (!isBcosError(cause, 'LIGHT_NOT_FINAL')) throw error
        // A transaction whose block is not final yet counts as not in the chain.
        reason = cause
        return null
      } finally {
        noteHeldBack(verified, String(params[1]), reason)
      }
    },
    close: () => transport.close(),
    ...(transport.push !== undefined && { push: verifiedPush(transport.push) }),
  }
  return verified
}

/** Wraps the pushes of a verifying client. A pushed receipt only tells the client to request it with its proof. */
function verifiedPush(push: PushTransport): PushTransport {
  return {
    submit: async (method, params) => {
      const { hash, receipt } = await push.submit(method, params)
      const refusal = receipt.then((json) =>
        json !== undefined && pushedRefusal(method, json) !== undefined ? json : undefined,
      )
      return { hash, receipt: refusal }
    },
    onBlock: (groupId, listener) => push.onBlock(groupId, listener),
    watchEvents: (request, handler) => push.watchEvents(request, handler),
    listen: (topic, listener) => push.listen(topic, listener),
    ask: (topic, payload, timeoutMs) => push.ask(topic, payload, timeoutMs),
    tell: (topic, payload) => push.tell(topic, payload),
    verifySubscribers: (topic, verify) => push.verifySubscribers(topic, verify),
  }
}
