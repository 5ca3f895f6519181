// @module-tag essential
/** The business rules of whole members. The member test replaces the clock of its process, so a child plays the scenes of `member/scenes`. */
import { beforeAll, describe, it } from 'vitest'
import { scenesInChild } from './member/scenes/player.ts'

const scene = scenesInChild()

describe('the services of an alliance', () => {
  beforeAll(scene('startTrade'))
  it(
    'send a document once, and refuse other content for its key and the path of a file',
    scene('sendDocument'),
  )
  it('let only the debtor confirm an invoice, and only once', scene('confirmInvoice'))
  it(
    'confirm no second copy of an invoice, but another one of the same name and size',
    scene('confirmCopy'),
  )
  it('confirm only one of two copies that two accounts confirm at once', scene('confirmAtOnce'))
  it('keep the money of an offer until its receiver declines it', scene('declineOffer'))
  it('sell a receivable once, and tell the seller of each step in order', scene('sellReceivable'))
  it('name a retired account, and go on with the others', scene('retireAccount'))
  it(
    'sign with the successor of a replaced account, and still know the earlier operations',
    scene('replaceAccount'),
  )
  it('keep an approval rule through the loss of secret and settings', scene('loseRule'))
})

describe('two banks with a further node', () => {
  beforeAll(scene('startWithFurtherNode'))
  it('decide a setting without a voting account', scene('decideSetting'))
  it('switch extensions on without a file', scene('decideExtensions'))
})

describe('two banks after the theft of a key', () => {
  beforeAll(scene('startWithCoin'))
  it('move its coin, tokens and NFTs to its successor', scene('replaceStolenKey'))
  it(
    'retire a key without an owner by the votes of the sealers, and release it',
    scene('retireByVotes'),
  )
  it(
    'learn that a key keeps its rights in a group that the node does not run',
    scene('retireWithoutNode'),
  )
})
