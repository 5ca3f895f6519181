import { DEFAULT_RULES, type VersionRules } from '@bcos-ts/protocol'
import type { NodeConfig } from './node-config.ts'

/** A configuration from a program. Rules that only name a version are those of 2.9 under that name. */
export interface NodeConfigInit extends Omit<NodeConfig, 'rules'> {
  readonly rules: VersionRules | Pick<VersionRules, 'supported'>
}

export function completeConfig(config: NodeConfigInit): NodeConfig {
  const { rules } = config
  return { ...config, rules: 'evm' in rules ? rules : { ...DEFAULT_RULES, ...rules } }
}
