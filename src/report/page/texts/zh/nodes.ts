/** The roles and states of nodes. */
export const NODES: Readonly<Record<string, string>> = {
  holder: '持有者',
  waiter: '等待者',
  idle: '空闲',
  resource: '资源',
  up: '运行中',
  preCandidate: '预候选人',
  'paused {role}': '{role}（已暂停）',
  '{role} with locks': '存有锁的{role}',
  'confirming or cancelling': '正在确认或取消',
  'prepared, in doubt': '已准备，结果未决',
  'sending a decision': '正在发送决定',
  'with half messages': '存有半消息',
  'with reservations': '存有预留',
  '{key} is locked': '{key} 已锁定',
  '{key} is held by {client}': '{key} 由 {client} 持有',
  'committed to {n}': '已提交至 {n}',
  'state of {nodes}: {role} t{n} log {n2} commit {n3}':
    '{nodes} 的状态：{role}，任期 {n}，日志 {n2}，已提交至 {n3}',
};
