/** Texts that say whether the shown data are current, old or unknown. */
export const FRESHNESS_TEXTS = {
  consoleSilent: ['The server of the console does not answer.', '控制台的服务器没有响应。'],
  examinedAt: ['Examined: {time}', '检查时间：{time}'],
  examining: ['Examining …', '正在检查…'],
  isReady: ['Ready for production', '已具备上线条件'],
  isNotReady: ['Not ready for production', '尚不具备上线条件'],
  lastMeasured: [
    'Last {last} on {time}, at most {most} ({unit})',
    '最近一次 {last}（{time}），最高 {most}（{unit}）',
  ],
  needsNode: ['This page appears as soon as the node answers.', '节点恢复响应后，本页会自动显示。'],
  nodeSilent: ['The node does not answer.', '节点没有响应。'],
  notKnown: ['unknown', '未知'],
  notKnownNow: ['Not known at the moment.', '目前无法获知。'],
  notMeasured: ['The node has not been measured yet.', '尚未取得该节点的测量数据。'],
  partsOld: [
    'Parts of this page could not be renewed. They are as of {time}.',
    '本页部分内容未能更新，显示的是 {time} 的数据。',
  ],
  partsUnknown: ['Parts of this page could not be loaded.', '本页部分内容未能加载。'],
  pausedAt: ['Paused. The values are as of {time}.', '已暂停，显示的是 {time} 的数据。'],
  resume: ['Continue', '继续'],
  seeProblems: ['Find the cause', '查找原因'],
  triesAgain: ['The page keeps trying.', '页面会自动重试。'],
  valuesAsOf: ['Its values are as of {time}.', '来自节点的数据截至 {time}。'],
} as const
