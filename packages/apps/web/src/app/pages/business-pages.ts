/**
 * The pages that use the service of a member. They share most of their code, so they load as one file.
 * @module
 */
export { DeskPage } from './desk.tsx'
export { ReviewPage } from './review.tsx'
export { RulesPage } from './rules.tsx'
export { StatementPage } from './statement.tsx'
export { UpkeepPage } from './upkeep.tsx'
