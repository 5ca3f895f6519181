/** Moves the addresses of a page and the path of SoftHSM to this machine, and its ports to reserved ones. */
import { SOFTHSM } from '@bcos-ts/fixtures/crypto/soft-token'
import { reservePorts } from '@bcos-ts/testing/servers'

/** The ports that pages name: four of each kind that a node has, and single ones. */
const PORTS = [
  ...[8545, 20_200, 30_300, 30_400].flatMap((first) => [0, 1, 2, 3].map((node) => first + node)),
  4433,
  8645,
  9500,
  20_000,
  20_300,
]

/** Commands that use a default address or ask at the terminal, and the option that prevents it. */
const DEFAULTS: readonly (readonly [command: RegExp, option: string])[] = [
  [/bcos-ts dev(?!.*--port)/, '--port 8545'],
  [/bcos-ts console(?! [a-z]|.*--(?:url|channel|websocket))/, '--url http://127.0.0.1:8545'],
  [/bcos-ts build-chain(?!.* -p )/, '-p 30300,20200,8545'],
  [/bcos-ts build-chain/, '--listen-ip 127.0.0.1'],
  [/bcos-ts alliance (?:create|join)(?!.*--ports)/, '--ports 30300,20200,8545,30400'],
  [/bcos-ts alliance (?:create|join)/, '--host 127.0.0.1'],
  [/bcos-ts key-manager/, '--port 20000'],
  [/bcos-ts web/, '--port 0'],
  [/bcos-ts web(?=.*--add-user)/, '--password-file password.txt'],
]

export function withDefaults(command: string): string {
  return DEFAULTS.reduce((text, [found, option]) => text.replace(found, `$& ${option}`), command)
}

/** Reserves the ports of one page. Returns the function that puts them into a text. */
export async function localAddresses(): Promise<(text: string) => string> {
  const first = await reservePorts(PORTS.length)
  const ports = new RegExp(String.raw`\b(?:${PORTS.join('|')})\b`, 'g')
  return (text) =>
    text
      .replaceAll('/usr/lib/softhsm/libsofthsm2.so', SOFTHSM ?? '')
      .replaceAll(/\b(?:10\.0\.0\.\d+|0\.0\.0\.0)\b/g, '127.0.0.1')
      .replaceAll(ports, (port) => String(first + PORTS.indexOf(Number(port))))
}
