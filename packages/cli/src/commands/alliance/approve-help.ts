/** The text that ends the help of each command whose vote can also be cast from the inbox. */
export const APPROVE_HELP =
  '\nTo see and decide all that others have proposed or requested, run: bcos-ts approve'
