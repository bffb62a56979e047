import type { Language } from '../../../html/playground-data.ts';

const ENGLISH = {
  title: 'Break a distributed protocol',
  intro:
    'Watch a protocol run, then kill a node, cut a link or drop a message. The checkers show what broke, and every run can be replayed.',
  search: 'Search: stale read, RedLock, cache avalanche…',
  topics: 'Topics',
  own: 'Your scenarios',
  all: 'All scenarios',
  results: 'Results',
  nothing: 'No scenario matches. Try fewer words.',
  compared: 'side by side',
  starters: {
    'playground-raft': [
      'Get a stale read from Raft',
      'Cut the leader off, write through its successor, then read from the old one.',
    ],
    'playground-redlock': [
      'Give one RedLock to two clients',
      'Pause the holder, and let another client ask until the lease has expired.',
    ],
    'playground-2pc': [
      'Block two-phase commit',
      'Kill the coordinator once the participants are prepared, then read a locked row.',
    ],
  },
};

export const TEXTS: Readonly<Record<Language, typeof ENGLISH>> = {
  en: ENGLISH,
  zh: {
    title: '亲手破坏一个分布式协议',
    intro:
      '观看协议运行，然后杀死节点、切断链路或丢弃消息。检查器会指出哪里出了问题，每次运行都可以重放。',
    search: '搜索：脑裂、分布式锁、缓存雪崩……',
    topics: '主题',
    own: '你的场景',
    all: '全部场景',
    results: '搜索结果',
    nothing: '没有匹配的场景。请减少关键词。',
    compared: '并排对比',
    starters: {
      'playground-raft': [
        '让 Raft 返回过期数据',
        '隔离 leader，通过新 leader 写入，再从旧 leader 读取。',
      ],
      'playground-redlock': [
        '让两个客户端同时持有 RedLock',
        '暂停持有者，让另一个客户端持续申请，直到租约过期。',
      ],
      'playground-2pc': ['阻塞两阶段提交', '在参与者准备完成后杀死协调者，再读取被锁定的行。'],
    },
  },
};
