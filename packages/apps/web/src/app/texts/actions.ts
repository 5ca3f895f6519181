/** Texts of questions before an action, and of its outcome. */
export const ACTION_TEXTS = {
  changeEntries: ['Change the entries', '返回修改'],
  changeRoleOf: ['Change the role of {name}', '更改 {name} 的角色'],
  deployedAt: ['{name} is deployed at {address}.', '{name} 已部署，地址为 {address}。'],
  earlierActions: ['Actions that you have left', '您已离开的操作'],
  filePasswordMissing: [
    'This key is encrypted. Enter the password of the file.',
    '该私钥已加密，请输入文件密码。',
  ],
  filePasswordWrong: [
    'The password of the file is wrong, or the file is damaged.',
    '文件密码错误，或文件已损坏。',
  ],
  grantQuestion: ['Add {address} to "{role}"?', '将 {address} 加入“{role}”？'],
  keyCreated: ['The key {name} is stored.', '私钥 {name} 已保存。'],
  keyExists: [
    'This browser has this key already, as {name}.',
    '此浏览器已有该私钥，名称为 {name}。',
  ],
  keyNameTaken: [
    'Another key has the name {name}. Choose a different one.',
    '已有其他私钥名为 {name}，请换一个名称。',
  ],
  keyRemoved: [
    'The key was removed from this browser, and signs nothing more.',
    '该私钥已从此浏览器删除，不再用于签名。',
  ],
  lastAdministrator: [
    '{name} is the last administrator. First give this role to another user.',
    '{name} 是最后一位管理员。请先将该角色授予另一位用户。',
  ],
  loginUnanswered: ['The console does not answer. Try again.', '控制台没有响应，请重试。'],
  orderEarlier: [
    'This is the request that you confirmed on {time}.',
    '这是您于 {time} 确认的请求。',
  ],
  orderNothingMore: [
    'Your new entry adds no second payment or change.',
    '本次录入没有再次付款，也没有造成其他变更。',
  ],
  orderOnceMore: ['Do it a second time', '再执行一次'],
  orderSecond: [
    'You confirmed the same on {time}. This one takes effect in addition.',
    '您已于 {time} 确认过相同的请求。本次请求将另外生效。',
  ],
  orderWasDone: ['The earlier request is done.', '此前的请求已完成。'],
  replaceKeyQuestion: ['Replace its name and its passphrase?', '是否替换其名称和口令？'],
  requestArrived: ['The service has accepted it.', '服务已受理。'],
  revokeRightQuestion: ['Remove {address} from "{role}"?', '将 {address} 从“{role}”中移除？'],
  roleQuestion: ['Change the role of {name} to "{role}"?', '将 {name} 的角色改为“{role}”？'],
  roleVoteQuestion: [
    'Vote that {name} has the role "{role}" in {group}?',
    '投票赞成 {name} 在 {group} 中的角色为“{role}”？',
  ],
  sameKeyNeeded: [
    'Only the key of {address} can send it again.',
    '只有 {address} 的私钥才能重新发送。',
  ],
  showList: ['Show the list', '查看清单'],
  sourceChanged: [
    'The source has changed during the compilation. Compile it again.',
    '源码在编译期间已更改，请重新编译。',
  ],
  stillRunning: ['It is still running …', '仍在进行…'],
} as const
