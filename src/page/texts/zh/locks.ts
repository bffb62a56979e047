export const LOCKS: Readonly<Record<string, string>> = {
  Locks: '锁',
  down: '宕机',
  paused: '暂停',
  'former holder': '原持有者',
  'side of {node}': '{node} 所在分区',
  "{client}'s write is rejected: its token is stale.": '{client} 的 token 已过期，写入被拒绝。',
  "{client} writes {key} = {value} too: {other}'s update is lost.":
    '{client} 也写入 {key} = {value}，覆盖了 {other} 的更新。',
  '{client} writes {key} = {value} out of turn.': '没有轮到 {client}，它却写入了 {key} = {value}。',
  '{client} writes {key} = {value}.': '{client} 写入 {key} = {value}。',
  '{client} acquires lock {key} after waiting {time}.': '{client} 等待 {time} 后获得锁 {key}。',
  'The service has granted {count} locks in {time}.': '{time} 内共成功加锁 {count} 次。',
  "{client}'s lease expires on {nodes}, but {client} still believes that it holds the lock.":
    '{client} 在 {nodes} 上的租约到期，但 {client} 仍以为自己持有锁。',
  'The lease that {client} left on {nodes} expires.': '{client} 遗留在 {nodes} 上的租约到期。',
  '{client} starts to ask the Redis nodes for lock {key}.':
    '{client} 开始向各 Redis 节点申请锁 {key}。',
  "{node}'s response is lost, so {client} cannot know whether {node} stored the lease.":
    '{node} 的响应丢失，{client} 无法知道 {node} 是否已保存租约。',
  '{count} znodes are queued for lock {key}. The lowest number goes first.':
    '锁 {key} 下有 {count} 个 znode 排队，序号最小者优先。',
  "{client}'s session ends, so ZooKeeper deletes its znode {sequence}.":
    '{client} 的会话结束，ZooKeeper 删除它的 znode {sequence}。',
  'One release wakes {count} waiters, and each of them reads the queue again.':
    '一次释放唤醒了 {count} 个等待者，每个都要重新读取队列。',
  "The holder's znode is gone, which wakes only {client}.":
    '持有者的 znode 被删除，只唤醒 {client}。',
  'believes it holds {key}': '误以为持有锁 {key}',
  'holds lock {key}': '持有锁 {key}',
  'its write is on its way': '写请求正在途中',
  'holds no lock': '未持有锁',
  'waits for lock {key}': '等待锁 {key}',
  'no longer holds {key}': '不再持有锁 {key}',
  'did not get lock {key}': '未获得锁 {key}',
  'fencing token {token}': 'fencing token {token}',
  'highest token {token}': '最大 token {token}',
  'the resource that the lock protects': '受锁保护的资源',
  'Locks granted': '加锁成功次数',
  Notifications: '通知数',
  'two holders': '两个持有者',
  'took {key} with no validity': '取得已失效的锁 {key}',
  '{key} stored for {time}': '{key} 已保存 {time}',
  'waited {time}': '已等待 {time}',
  'ran out': '已到期',
  'no lease': '未加锁',
  '{key} leased to {client}': '{key} 的租约属于 {client}',
  'TTL {time}': '剩余 {time}',
  'votes: {votes}, needed: {needed}': '得 {votes} 票，需 {needed} 票',
  'too late: no validity left': '耗时过长，锁已过期',
  'too few votes': '票数不足',
  'valid for {time}': '有效期还剩 {time}',
  'validity has run out': '有效期已过',
  'znodes under {path}: {count}': '{path} 下有 {count} 个 znode',
  'woken by the last release: {count}': '上次释放唤醒了 {count} 个',
  'session connected': '会话已连接',
  'session disconnected': '会话连接中断',
  'session presumed lost': '认定会话已丢失',
  'session expired': '会话已过期',
  'no session': '无会话',
  'holds the lock': '持有锁',
  'waits for it': '等待锁',
  '● write': '● 写入',
  '┅ fault': '┅ 故障',
  '→ vote': '→ 赞成票',
  '→ watch': '→ 监听',
  woken: '被唤醒',
  'showing lock {key}, one of {count}': '共 {count} 把锁，图中是锁 {key}',
  '{client} has waited longest for {key}': '{client} 等待锁 {key} 的时间最长',
  'no lease on {key}': '{key} 未加锁',
  'no reply from {nodes}': '未收到 {nodes} 的响应',
  'all replied, {count} refused': '均已响应，{count} 个拒绝',
  '{client} releases the lease on {node} too, although it never got that vote.':
    '{client} 虽然没有收到 {node} 的响应，仍然释放了它上面的锁。',
  '{0} lost lock {1} after {2}, while it was still working.':
    '{0} 在 {2} 后失去了锁 {1}，而它仍在工作。',
  'Extensions sent: {0}. No fault kept it from renewing the lock on {1}.':
    '已发送 {0} 次续期。没有故障妨碍它在 {1} 上续期。',
  '{0} retried lock {1} {2} times in a row without a pause; retryDelay is {3}.':
    '{0} 不加停顿地连续 {2} 次重试锁 {1}；retryDelay 为 {3}。',
  '{0} has stored lock {1} for {2} on a healthy disk, and a power loss would still lose it.':
    '{0} 的磁盘正常，保存锁 {1} 已有 {2}，但断电仍会丢失它。',
  '{0} expired the session of {1}, although no fault kept its heartbeats from arriving.':
    '{0} 让 {1} 的会话过期，但没有故障妨碍它的心跳到达。',
  '{0} acquired lock {1} twice, and its first release freed it.':
    '{0} 两次获得锁 {1}，但第一次释放就解开了锁。',
  '{0} kept lock {1} for {2} while {3} waited; revokeAfter is {4}.':
    '{3} 等待期间，{0} 持有锁 {1} 达 {2}；revokeAfter 为 {4}。',
  '{0} has applied only {1} of {2} committed entries.':
    '{0} 只应用了 {2} 条已提交日志中的 {1} 条。',
  'With extend, a working holder keeps its lock while it has extensions left and can reach a majority.':
    '启用 extend 时，只要还有续期次数且能连通多数节点，工作中的持有者就不会失去锁。',
  'With aof: everysec or a save point, a healthy server makes a lock durable within that period.':
    '启用 aof: everysec 或保存点时，正常的服务器会在该周期内把锁持久化。',
  'A waiter retries only after a pause or a notification.': '等待者只在停顿或收到通知之后重试。',
  'With revokeAfter, an undisturbed holder gives up its lock when a waiter asks for it.':
    '启用 revokeAfter 时，未受干扰的持有者会应等待者的请求让出锁。',
  'A reentrant lock is held until its last release.': '可重入锁一直持有到最后一次释放。',
  'The session of a running client expires only if a fault keeps its heartbeats from the leader.':
    '只有故障使心跳无法到达 leader 时，运行中客户端的会话才会过期。',
  "the test's counter · {key} = {value}": '测试用的计数器 · {key} = {value}',
  '{0} kept waiting for lock {1}, although {2} had notified it of a release.':
    '{2} 已通知锁被释放，{0} 却继续等待锁 {1}。',
  '{0} released lock {1} without notifying {2}, which had subscribed.':
    '{0} 释放了锁 {1}，却没有通知已订阅的 {2}。',
  'With wait: notify, a release notifies the subscribed waiters, and a notified waiter tries again.':
    '使用 wait: notify 时，释放会通知已订阅的等待者，收到通知的等待者会重试。',
};
