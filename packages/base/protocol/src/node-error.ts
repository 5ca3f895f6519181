import { BcosError, type ErrorDetails } from '@bcos-ts/common'

/** An error in the files, the start or the operation of a node. The package that throws it defines the code. */
export class NodeError<
  TCode extends string = string,
  TDetails extends ErrorDetails = ErrorDetails,
> extends BcosError<TCode, TDetails> {
  override readonly name = 'NodeError'
}
