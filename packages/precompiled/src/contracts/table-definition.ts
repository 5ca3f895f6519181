/**
 * Checks table definitions. TableFactory and KVTableFactory make the same checks in the same order (protocol/system-contracts
 * §2, §11), with different messages.
 * @module
 */
import type { ByteText } from '@bcos-ts/common'
import { userTable, type VersionRules } from '@bcos-ts/protocol/internal'
import type { TableDefinition } from '@bcos-ts/protocol/ports'
import { trim } from '../text.ts'
import { FIELD_NAME_BYTES_MAX, FIELD_NAMES_BYTES_MAX } from './limits.ts'

/** Error messages. They are part of receipts, so never change one. */
export interface DefinitionTexts {
  /** Fails the call with a message, as a refusal of either the contract or the storage layer. */
  readonly refuse: (text: ByteText) => never
  readonly tableName: (name: ByteText) => ByteText
  /** The message for an empty field name, or one that starts with an underscore. */
  readonly fieldStart: (name: ByteText) => ByteText
  readonly fieldCharacters: (name: ByteText) => ByteText
  readonly duplicate: (name: ByteText) => ByteText
}

export interface DefinitionRequest {
  /** The name of the table, without the prefix of user tables. May be empty. */
  readonly name: ByteText
  readonly keyField: ByteText
  /** The names of the value fields, separated by commas. Blanks around a name are ignored. */
  readonly valueFields: ByteText
}

const NAME = /^[A-Za-z0-9$_@]*$/

/** The definition in the form of the catalogue. Fails for an invalid one. */
export function acceptDefinition(
  request: DefinitionRequest,
  texts: DefinitionTexts,
  rules: VersionRules,
): TableDefinition {
  const { refuse } = texts
  const keyField = trim(request.keyField)
  const valueFields = request.valueFields.split(',').map(trim)
  for (const field of [keyField, ...valueFields]) {
    if (field.length > FIELD_NAME_BYTES_MAX) {
      refuse(`table field name length overflow ${FIELD_NAME_BYTES_MAX}`)
    }
  }
  if (rules.checksTableNames) {
    if (!NAME.test(request.name)) refuse(texts.tableName(request.name))
    checkFields([keyField, ...valueFields], texts)
  }
  const joined = valueFields.join(',')
  if (joined.length > FIELD_NAMES_BYTES_MAX) {
    refuse(`total table field name length overflow ${FIELD_NAMES_BYTES_MAX}`)
  }
  const name = userTable(request.name, rules)
  if (name.length > rules.tableNameBytesMax) {
    refuse(`tableName length overflow ${rules.tableNameBytesTold}`)
  }
  return { name, keyField, valueFields: joined }
}

function checkFields(fields: readonly ByteText[], texts: DefinitionTexts): void {
  const seen = new Set<ByteText>()
  for (const field of fields) {
    if (seen.has(field)) texts.refuse(texts.duplicate(field))
    seen.add(field)
    if (field === '' || field.startsWith('_')) texts.refuse(texts.fieldStart(field))
    if (!NAME.test(field)) texts.refuse(texts.fieldCharacters(field))
  }
}
