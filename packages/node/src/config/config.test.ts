import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { folderOf } from '@bcos-ts/fixtures/packages'
import { versionRules } from '@bcos-ts/protocol'
import { parseGenesisFile, parseIni } from '@bcos-ts/protocol/internal/ini'
import { settingsText } from '@bcos-ts/protocol/internal/templates'
import { readCredentials } from '@bcos-ts/storage-crud/internal/server'
import { describe, expect, it } from 'vitest'
import { parseGroupConfig } from './group-config.ts'
import { parseNodeConfig } from './node-config.ts'

const RECORDED = join(import.meta.dirname, '..', '..', 'vectors', 'recordings', 'chain4', 'genesis')
const recorded = (name: string): string => readFileSync(join(RECORDED, name), 'utf8')

describe('files of a real chain', () => {
  it('config.ini is read without a warning', () => {
    const config = parseNodeConfig(recorded('node1.config.ini'), 'config.ini')
    expect(config.rpc.channel).toEqual({ host: '127.0.0.1', port: 21_201 })
    expect(config.p2p.peers).toHaveLength(4)
    expect(config.p2p.peers[2]).toEqual({ host: '127.0.0.1', port: 31_302 })
    expect(config.chain).toEqual({
      id: 1,
      isGuomi: false,
      isGuomiChannel: false,
      isRsaChannel: true,
    })
    expect(config.rules.supported).toBe('2.9.0')
    expect(config.encryption).toBeUndefined()
    expect(config.warnings).toEqual([])
  })

  it('enable_reconfirm_committee is refused where it would change results', () => {
    const text = '[storage]\nenable_reconfirm_committee=true'
    const parse = (version: string) => parseGroupConfig(text, 'group.1.ini', versionRules(version))
    expect(parse('2.9.0').warnings).toHaveLength(1)
    expect(() => parse('2.11.0')).toThrow(/enable_reconfirm_committee.*two members/)
  })

  it.each(['db_ip=mongodb://app:S3CRET@host', 'db_passwd S3CRET', 'db_passwd:S3CRET'])(
    'the error for %s has no password',
    (line) => {
      const parse = () => parseGroupConfig(`[storage]\ntype=mongodb\ndb_name=a\n${line}`, 'g.ini')
      expect(parse).toThrow(/^(?!.*S3CRET).*\*\*\*/s)
    },
  )

  it('group.1.ini is read without a warning, for it says what is usual', () => {
    const config = parseGroupConfig(recorded('group.1.ini'), 'group.1.ini')
    expect(config.pool).toEqual({
      noncesAhead: 512,
      limit: 150_000,
      memoryBytes: 512 * 1024 * 1024,
      expirationMs: 600_000,
    })
    expect(config.consensus.minBlockGenerationMs).toBe(500)
    expect(config.consensus.isPaceAutomatic).toBe(false)
    expect(config.warnings).toEqual([])
  })

  it('group.1.ini leaves the time between blocks to the load only when it names none', () => {
    const isAutomatic = (line: string): boolean | undefined =>
      parseGroupConfig(`[consensus]\n${line}\n`, 'group.1.ini').consensus.isPaceAutomatic
    const key = 'min_block_generation_time'
    expect(['', `${key}=`, `;${key}=9`].map(isAutomatic)).toEqual([true, true, true])
    expect([`${key}=0`, `${key} = 500`].map(isAutomatic)).toEqual([false, false])
  })

  it('group.1.ini says how long a block may be undecided, 0 for ever', () => {
    const waitOf = (text: string): number =>
      parseGroupConfig(text, 'group.1.ini').sync.undecidedWaitMs
    expect(waitOf('[sync]\n')).toBe(20_000)
    expect(waitOf('[sync]\nundecided_wait=60\n')).toBe(60_000)
    expect(waitOf('[sync]\nundecided_wait=0\n')).toBe(Infinity)
    expect(waitOf(settingsText())).toBe(Infinity)
    expect(waitOf(settingsText('rocksdb', '', true))).toBe(20_000)
    expect(() => waitOf('[sync]\nundecided_wait=-1\n')).toThrow(/undecided_wait/)
  })

  it('group.1.genesis names the four sealers', () => {
    const { genesis, ini } = parseGenesisFile(recorded('group.1.genesis'), 'group.1.genesis')
    expect(genesis.sealers).toHaveLength(4)
    expect(genesis.timestamp).toBe(1_795_327_973_000n)
    expect(ini.unknown()).toEqual([])
  })
})

describe('files of a chain of before 2.9', () => {
  const ofVersion = (version: string): string =>
    `[chain]\nsm_crypto=true\nrsa_crypto_channel=true\n[compatibility]\nsupported_version=${version}\n`

  it('give the channel no certificates of its own', () => {
    expect(parseNodeConfig(ofVersion('2.8.0'), 'c').chain.isRsaChannel).toBe(false)
    expect(parseNodeConfig(ofVersion('2.9.0'), 'c').chain.isRsaChannel).toBe(true)
  })

  it('are of the guomi suite before 2.5 where there is its key, whatever they say', () => {
    expect(parseNodeConfig(ofVersion('2.4.0'), 'c', false).chain.isGuomi).toBe(false)
    expect(parseNodeConfig(ofVersion('2.4.0'), 'c', true).chain.isGuomi).toBe(true)
    expect(parseNodeConfig(ofVersion('2.5.0'), 'c', false).chain.isGuomi).toBe(true)
  })

  it('save traffic only from 2.2 on, unless they say otherwise', () => {
    const of = (text: string, version: string) => {
      const { consensus, sync } = parseGroupConfig(text, 'g', versionRules(version))
      return [consensus.sendsPrepareWithHashes, consensus.hasTtlOptimization, sync.sendsTxsByTree]
    }
    expect(of('', '2.1.0')).toEqual([false, false, false])
    expect(of('', '2.2.0')).toEqual([true, true, true])
    expect(of('[consensus]\nenable_prepare_with_txsHash=true\n', '2.1.0')).toEqual([
      true,
      false,
      false,
    ])
  })

  it('know no cheap storage before 2.4', () => {
    const text = `[consensus]\nnode.0=${'ab'.repeat(64)}\n[evm]\nenable_free_storage=true\n`
    const of = (version: string) => parseGenesisFile(text, 'g', versionRules(version)).genesis
    expect(of('2.3.0').isFreeStorage).toBe(false)
    expect(of('2.4.0').isFreeStorage).toBe(true)
  })
})

describe('a key that changes nothing', () => {
  it.each([
    ['[storage]\ncached_storage=false', 'group.1.ini:2: storage.cached_storage has no effect'],
    ['[consensus]\n\nttl=1\ntypo=3', 'group.1.ini:4: consensus.typo has no effect: no such key'],
    ['[tx_pool]\nnotify_worker_num=8', 'tx_pool.notify_worker_num has no effect'],
  ])('%j is named with its place and reason', (text, expected) => {
    const { warnings } = parseGroupConfig(text, 'group.1.ini')
    expect(warnings).toHaveLength(1)
    expect(warnings[0]).toContain(expected)
  })
})

describe('the secrets of a database', () => {
  const databaseOf = (lines: string) =>
    parseGroupConfig(
      `[storage]\ntype=mysql\ndb_username=u\ndb_name=n\n${lines}`,
      '/conf/group.1.ini',
    )

  it('are files beside the settings, and an authority turns TLS on', () => {
    const { storage, warnings } = databaseOf(
      'db_passwd=\ndb_passwd_file=p\ndb_ca=a\ndb_cert=c\ndb_key=/k',
    )
    expect(warnings).toEqual([])
    expect(storage.database).toMatchObject({
      passwordFile: '/conf/p',
      tls: { caFile: '/conf/a', certFile: '/conf/c', keyFile: '/k' },
    })
  })

  /** Opens no connection. */
  const tlsOf = (lines: string) =>
    readCredentials('mysql', { ...databaseOf(lines).storage.database!, database: 'n' }).tls

  it.each(['10.0.0.5', 'db.example', '127.0.0.1.example', '127.0.0.1, 10.0.0.5:27018', 'fd00::1'])(
    'go to %s only with TLS, or with db_tls=false',
    (host) => {
      expect(() => tlsOf(`db_ip=${host}`)).toThrow(/another host.*db_tls=true.*db_tls=false/)
      expect(tlsOf(`db_ip=${host}\ndb_tls=true`)).toEqual({})
      expect(tlsOf(`db_ip=${host}\ndb_tls=false`)).toBeUndefined()
    },
  )

  it.each(['', 'localhost', '127.0.0.2:27018, [::1]:27019', '::1', '/run/postgresql'])(
    'need no TLS for %j on this machine',
    (host) => expect(tlsOf(`db_ip=${host}`)).toBeUndefined(),
  )

  it.each(['db_passwd=secret\ndb_passwd_env=P', 'db_cert=c', 'db_tls=false\ndb_ca=a'])(
    'are refused as %j',
    (lines) => {
      expect(() => databaseOf(lines)).toThrow(/storage.db_/)
      expect(() => databaseOf(lines)).not.toThrow(/secret/)
    },
  )
})

const VERSION = '[compatibility]\nsupported_version=2.9.0\n'

describe('every value', () => {
  /** Of keys that are read for files of 2.x and have no effect: a warning says so, or the node refuses to start. */
  const WITHOUT_EFFECT = new Set(['blockSizeIncreaseRatio', 'idleWaitMs'])

  const namesIn = (value: object): string[] =>
    Object.entries(value).flatMap(([name, inner]) =>
      typeof inner === 'object' && inner !== null && !Array.isArray(inner)
        ? namesIn(inner)
        : [name],
    )

  it('is used by the node', () => {
    // The log files are written by telemetry, and network limits the flow.
    const roots = [
      join(folderOf('ledger'), 'src/tx-pool/shares'),
      join(folderOf('node'), 'src'),
      join(folderOf('telemetry'), 'src/log'),
      join(folderOf('network'), 'src'),
    ]
    const sources = roots
      .flatMap((root) =>
        readdirSync(root, { recursive: true, encoding: 'utf8' })
          .filter((file) => file.endsWith('.ts') && !/config|test/.test(file))
          .map((file) => readFileSync(join(root, file), 'utf8')),
      )
      .join('\n')
    const { rules: _, ...config } = parseNodeConfig(recorded('node1.config.ini'), 'config.ini')
    const names = [...namesIn(config), ...namesIn(parseGroupConfig('', 'group.1.ini'))]
    expect(names.length).toBeGreaterThan(50)
    const unused = names.filter((name) => !new RegExp(`\\b${name}\\b`).test(sources))
    expect(new Set(unused)).toEqual(WITHOUT_EFFECT)
  })
})

describe('a value that does not fit', () => {
  it.each([
    [
      '[rpc]\njsonrpc_listen_port=80\n',
      'config.ini:2: rpc.jsonrpc_listen_port is "80", expected an integer from 1025',
    ],
    ['[rpc]\nlisten_ip=localhost\n', 'rpc.listen_ip is "localhost", expected an IP address'],
    ['[p2p]\nnode.0=127.0.0.1\n', 'p2p.node.0 is "127.0.0.1", expected host:port'],
    ['[p2p]\nenable_compress=yes\n', 'p2p.enable_compress is "yes", expected true or false'],
    ['[log]\nlevel=loud\n', 'expected trace, debug, info'],
    ['[certificate_whitelist]\ncal.0=12\n', 'expected a node id of 128'],
    ['[flow_control]\nlimit_req=0\n', 'flow_control.limit_req is "0"'],
    ['[storage_security]\nenable=true\nkey_manager_ip=127.0.0.1\n', 'cipher_data_key'],
    ['[chain]\nid=-1\n', 'chain.id is "-1"'],
    ['[telemetry]\ntrace_endpoint=127.0.0.1:4318\n', 'such as http://127.0.0.1:4318'],
    ['[telemetry]\ntrace_percent=200\n', 'telemetry.trace_percent is "200"'],
  ])('%j is refused with file, line, key and form', (text, expected) => {
    expect(() => parseNodeConfig(text + VERSION, 'config.ini')).toThrow(
      expect.objectContaining({
        code: 'CONFIG_INVALID_VALUE',
        message: expect.stringContaining(expected),
      }),
    )
  })

  it('is refused in genesis files too', () => {
    const of = (line: string): unknown => parseGenesisFile(`[consensus]\n${line}\n`, 'g')
    expect(() => of('node.0=xyz')).toThrow(/g:2: consensus\.node\.0/)
    expect(() => of('max_trans_num=abc')).toThrow(/expected an integer/)
    expect(() => of('consensus_type=paxos')).toThrow(/pbft, rpbft, raft/)
    expect(() => parseGenesisFile('[state]\ntype=mpt', 'g')).toThrow(/expected storage/)
  })

  it('of the chain format is refused with what is spoken', () => {
    expect(() => parseNodeConfig('[compatibility]\nsupported_version=3.2.0', 'c')).toThrow(
      expect.objectContaining({ code: 'PROTOCOL_UNSUPPORTED_VERSION' }),
    )
    expect(() => parseNodeConfig('', 'c')).toThrow(
      expect.objectContaining({ code: 'CONFIG_MISSING_KEY' }),
    )
  })
})

describe('a file of another kind', () => {
  it('is recognised as one of 3.x', () => {
    const text = '[rpc]\nlisten_port=20200\nthread_count=4\n[chain]\nsm_crypto=false\n'
    expect(() => parseNodeConfig(text, 'config.ini')).toThrow(
      expect.objectContaining({ code: 'CONFIG_LATER_RELEASE' }),
    )
  })

  it('is no genesis when it is empty', () => {
    expect(() => parseGenesisFile('\n; a remark\n', 'group.1.genesis')).toThrow(
      expect.objectContaining({ code: 'CONFIG_EMPTY_GENESIS' }),
    )
  })
})

describe('syntax', () => {
  it.each([
    ['[a]\nx=1\nx=2', 3, 'a.x is given twice'],
    ['[a]\n[b]\n[a]', 3, '[a] is given twice'],
    ['[a', 1, 'a section ends with'],
    ['[a]\nword', 2, 'expected key=value'],
  ])('%j is refused at its line', (text, line, reason) => {
    expect(() => parseIni(text, 'f')).toThrow(
      expect.objectContaining({
        code: 'CONFIG_SYNTAX',
        details: { file: 'f', line, reason: expect.stringContaining(reason) },
      }),
    )
  })

  it('takes remarks with # and a byte-order mark, read as text or byte by byte', () => {
    for (const mark of ['\uFEFF', '\u00EF\u00BB\u00BF']) {
      const ini = parseIni(`${mark}[a]\n# remark\n  # another=1\nb=1#2\n`, 'file')
      expect(ini.unknown().map(({ key, value }) => [key, value])).toEqual([['b', '1#2']])
    }
  })

  it('takes blanks, remarks, carriage returns and "=" in values', () => {
    const ini = parseIni('; remark\r\n [a] \r\n  x = 1=2 \r\n', 'f')
    expect(ini.text('a.x', '')).toBe('1=2')
  })

  it('takes origins of web pages, and nothing that only looks like one', () => {
    const origins = (value: string) =>
      parseNodeConfig(
        `[rpc]\nallowed_origin.0=${value}\n[compatibility]\nsupported_version=2.9.0\n`,
        'config.ini',
      ).rpc.allowedOrigins
    expect(origins('https://explorer.example')).toEqual(['https://explorer.example'])
    expect(origins('HTTPS://Explorer.example:443/')).toEqual(['https://explorer.example'])
    expect(origins('chrome-extension://abc/')).toEqual(['chrome-extension://abc'])
    for (const value of [
      'explorer.example',
      'https://explorer.example/page',

      'null',
      '*',
      'null',
    ]) {
      expect(() => origins(value), value).toThrow(/expected the origin of a web page/)
    }
  })

  it('takes IPv6 peers and old section names', () => {
    const text = `[p2p]\nnode.0=[::1]:30300\n[crl]\ncrl.0=${'AB'.repeat(64)}\n${VERSION}`
    const config = parseNodeConfig(text, 'c')
    expect(config.p2p.peers).toEqual([{ host: '::1', port: 30_300 }])
    expect(config.denied).toEqual(['ab'.repeat(64)])
  })
})
