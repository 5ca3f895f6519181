import { randomBelow, type RandomSource } from '@bcos-ts/common/internal'
import { keccak256 } from '@bcos-ts/crypto'
import { createHiddenAsset, issueHiddenAsset, TransferProofs } from '@bcos-ts/privacy'
import { AssetWorld, OWNERS } from './hidden-assets.ts'

const COIN = 'coin'
const LARGEST = 500

interface Purse {
  available: bigint
  pending: bigint
}

/**
 * Random operations on a hidden asset, with real proofs, and the same with plain numbers. Throws for the first difference,
 * and when more than a balance could be spent. Returns the number of transfers.
 */
export async function compareTransfers(seed: number, transfers: number): Promise<number> {
  const random = seededRandom(seed)
  const upTo = (limit: number): number => randomBelow(random, limit)
  const proofs = new TransferProofs()
  const world = await AssetWorld.start(proofs)
  const issuer = world.client(OWNERS[0])
  await createHiddenAsset(issuer, COIN)
  const owners = OWNERS.map((address) => {
    const purse: Purse = { available: 0n, pending: 0n }
    return { address, wallet: world.wallet(address, COIN), purse }
  })
  for (const { wallet } of owners) await wallet.open()
  const pick = () => owners[upTo(owners.length)] ?? owners[0]!
  let supply = 0n
  let done = 0
  while (done < transfers) {
    const [{ address, wallet, purse }, receiver] = [pick(), pick()]
    const amount = BigInt(upTo(LARGEST))
    switch (upTo(8)) {
      case 0:
        await issueHiddenAsset(issuer, COIN, { to: address, amount })
        purse.pending += amount
        supply += amount
        break
      case 1:
        await wallet.collect()
        purse.available += purse.pending
        purse.pending = 0n
        break
      case 2:
        if (amount > purse.available) break
        await wallet.withdraw(amount)
        purse.available -= amount
        supply -= amount
        break
      default: {
        const isCovered = amount <= purse.available
        const isPaid = await wallet.pay(receiver.address, amount).then(
          () => true,
          () => false,
        )
        if (isPaid !== isCovered) throw new Error(`seed ${seed}: ${amount} of ${purse.available}`)
        if (!isPaid) break
        purse.available -= amount
        receiver.purse.pending += amount
        done += 1
      }
    }
  }
  let sum = 0n
  for (const { address, purse } of owners) {
    // A new wallet remembers nothing, and decrypts what the chain has.
    const { available, pending } = await world.wallet(address, COIN).balance()
    if (available !== purse.available || pending !== purse.pending) {
      throw new Error(`seed ${seed}: ${available} and ${pending} are not the balance`)
    }
    sum += available + pending
  }
  if (sum !== supply || (await world.supplyOf(COIN)) !== supply) {
    throw new Error(`seed ${seed}: ${sum} are not the supply of ${supply}`)
  }
  return done
}

function seededRandom(seed: number): RandomSource {
  let state = keccak256(new TextEncoder().encode(`transfers ${seed}`))
  return {
    bytes(length) {
      const bytes = new Uint8Array(length)
      for (let at = 0; at < length; at += state.length) {
        state = keccak256(state)
        bytes.set(state.subarray(0, length - at), at)
      }
      return bytes
    },
  }
}
