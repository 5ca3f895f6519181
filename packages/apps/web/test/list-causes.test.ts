/** The service's own reader answers here, so each text is shown with the values that it really gets. */
import { Buffer } from 'node:buffer'
import type { GroupNames } from '@bcos-ts/service/internal'
import { readPayments } from '@bcos-ts/service/internal/agent'
import { expect, it } from 'vitest'
import { causeText } from '../src/app/parts/business/cause-text.ts'
import { notesOf } from '../src/app/parts/lists/causes.ts'

const HEADER = 'receiver,amount,asset,reference\n'
const USD = { name: 'usd', decimals: 2, isHidden: false }
const NAMES: GroupNames = {
  group: async () => ['business', '2'],
  parties: async () => [
    { name: 'bank-b', displayName: 'Bank B', address: `0x${'b'.repeat(40)}`, isOwn: false },
  ],
  asset: async () => USD,
  assets: async () => [USD],
}

const IN_CHINESE = { language: 'zh' } as Parameters<typeof causeText>[0]

it.each([
  [`${HEADER}nobody,5,usd`, '“nobody”既不是成员'],
  [`${HEADER}nobody,,usd`, '“nobody”不是成员'],
  [`${HEADER},5,usd`, '该行没有收款方'],
  [`${HEADER}bank-b,5`, '该行没有注明资产'],
  [`${HEADER}Bank B,5,usd`, '请填写“bank-b”'],
  [`${HEADER}bank-b,1.250,usd`, '金额“1.250”有两种读法'],
  [`${HEADER}bank-b,five,usd`, '金额“five”不是有效数字'],
  [`${HEADER}bank-b,-5,usd`, '金额“-5”必须大于 0'],
  [`${HEADER}bank-b,1.23456,usd`, '金额“1.23456”的小数位过多，usd 只有 2 位小数'],
  [`${HEADER}bank-b,5 €,usd`, '金额“5 €”所带的单位与 usd 不符'],
  [`${HEADER}bank-b,1,250,usd,rent`, '“1,250”可能是被逗号拆开'],
  [`${HEADER}bank-b,5,usd,1.2E+17`, '丢失了“1.2E+17”的部分数字'],
  [`${HEADER}bank-b,5,usd\nTotal,6`, '该行的合计为 6，但各行之和为 5'],
  [`${HEADER}bank-b,5,usd\n2 payments`, '该行写明共 2 笔，但清单中有 1 笔'],
  [`bank-b,7\n${HEADER}bank-b,5,usd`, '第 1 行可能是付款或合计'],
  [
    'payment id,to,amount,asset\nP-2027-1,bank-b,5,usd\nP-2027-1,bank-b,6,usd',
    '第 2 行的流水号同样是',
  ],
  ['to,amount,asset,status\nbank-b,5,usd,paid', '无法理解 "status" 列'],
  ['who,what\nx,y', '找不到包含收款方和金额的表头'],
  [HEADER, '文件中没有付款'],
  ['\0', '请将文件另存为'],
  [
    '付款表\n收款人,金额,币种,日期\nbank-b,5,usd,2027-03-01\n合计,5',
    '已识别："收款人" 列为收款方, "金额" 列为金额, "币种" 列为资产。不属于付款内容："日期", 第 1 行。所有行都会立即支付，与其中的日期无关。各行与第 4 行的合计一致。',
  ],
])('words the answer about %j in Chinese', async (body, expected) => {
  const content = Buffer.from(body).toString('base64')
  const { refusals, layout } = await readPayments({ name: 'list.csv', content }, NAMES)
  const texts = [...refusals.map((one) => causeText(IN_CHINESE, one)), ...notesOf(layout, 'zh')]
  expect(texts.join('')).toContain(expected)
})

it('gets the header of a refused file, whose columns the page then names by number', async () => {
  const content = Buffer.from('March\nwho,note,how much\nbank-b,rent,5').toString('base64')
  const upload = { name: 'list.csv', asset: 'usd', content }
  expect(await readPayments(upload, NAMES)).toMatchObject({
    payments: [],
    header: ['who', 'note', 'how much'],
  })
  const { payments } = await readPayments({ ...upload, columns: 'receiver=1,amount=3' }, NAMES)
  expect(payments).toMatchObject([{ request: { to: 'bank-b', amount: '5.00' } }])
})
