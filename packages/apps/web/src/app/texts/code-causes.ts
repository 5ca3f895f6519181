import type { Problem } from '@bcos-ts/service/internal'
import type { Language } from '../state/translator.ts'

type Text = Readonly<Record<Language, string>>

const UNKNOWN: Text = {
  en: 'This was not possible. If it happens again, ask your administrator.',
  zh: '未能完成。如果再次出现，请联系管理员。',
}

const TEXTS: Readonly<Record<Problem['code'], Text>> = {
  SERVICE_INVALID_REQUEST: {
    en: 'An entry is not valid. Check what you have entered.',
    zh: '填写的内容有误，请检查。',
  },
  SERVICE_NO_LOGIN: { en: 'Your session has ended. Log in again.', zh: '会话已结束，请重新登录。' },
  SERVICE_FORBIDDEN: {
    en: 'You may not do this. Ask your administrator.',
    zh: '您无权执行此操作，请联系管理员。',
  },
  SERVICE_NOT_FOUND: {
    en: 'This was not found. What another member has just created needs a moment to arrive.',
    zh: '未找到相应的内容。其他成员刚创建的内容需要稍等片刻才能看到。',
  },
  SERVICE_WRONG_METHOD: UNKNOWN,
  SERVICE_KEY_REUSED: {
    en: 'This request differs from its first attempt. Look at “Recent operations” before you enter it again.',
    zh: '该请求与首次提交的内容不同。重新录入之前，请先查看“最近的操作”。',
  },
  SERVICE_TOO_LARGE: { en: 'This is too large. Split it.', zh: '内容太大，请拆分。' },
  SERVICE_REFUSED: {
    en: 'This was refused. If you do not know why, ask your administrator.',
    zh: '该请求被拒绝。如不清楚原因，请联系管理员。',
  },
  SERVICE_FAILED: { en: 'The chain has refused the transaction.', zh: '该交易被链拒绝。' },
  SERVICE_NOT_READY: {
    en: 'Another member is not ready for this. Try again later.',
    zh: '对方成员尚未就绪，请稍后重试。',
  },
  SERVICE_UNBALANCED: {
    en: 'The statement does not add up, so it is not shown. Ask your operator.',
    zh: '对账单的收支与余额不符，因此不予显示。请联系运维人员。',
  },
  SERVICE_BUSY: {
    en: 'Too much is unfinished at the moment. Try again later.',
    zh: '目前未完成的请求太多，请稍后重试。',
  },
  SERVICE_UNAVAILABLE: {
    en: 'The node of your organisation does not answer, or is behind. If that lasts, ask your operator.',
    zh: '本机构的节点没有响应或尚未同步。如果持续如此，请联系运维人员。',
  },
  SERVICE_DAMAGED: {
    en: 'The records of your organisation are damaged or old, so nothing is paid. Ask your operator.',
    zh: '本机构的记录已损坏或过旧，因此暂停付款。请联系运维人员。',
  },
}

/** What the pages say about a cause whose words they do not know. */
export const codeText = (code: string | undefined, language: Language): string =>
  (Object.entries(TEXTS).find(([one]) => one === code)?.[1] ?? UNKNOWN)[language]
