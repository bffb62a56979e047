export const LESSONS: Readonly<Record<string, string>> = {
  'The run starts. Press Next for its first key event.':
    '运行开始。点击“下一步”查看第一个关键事件。',
  'What the run showed': '运行结论',
  '{properties} holds': '{properties}：成立',
  '{properties} violated': '{properties}：被违反',
  'differs from the original run': '与原始运行不同',
  'no violation so far': '目前未发现违例',
  '{count} checks passed': '{count} 项检查通过',
  'Over the whole run: {meaning}': '整次运行的统计：{meaning}',
  '{value} in {run}': '{run} 为 {value}',
  '{property} holds: {statement}': '“{property}”成立：{statement}',
  '{property} is violated: {evidence}': '违反了“{property}”：{evidence}',
  'No check has failed so far. Your faults last until you end them.':
    '目前没有检查失败。你注入的故障会一直持续，直到你结束它。',
  'No check failed.': '没有检查失败。',
  'The network splits into {sides}': '出现网络分区：{sides}',
  'A crash takes down {nodes}': '{nodes} 崩溃',
  'A power loss takes down {nodes}': '{nodes} 断电',
  'A pause freezes {nodes}, while time goes on': '{nodes} 进程暂停，而时间仍在流逝',
  'A fault starts: {action}': '从现在起：{action}',
  'The pause of {nodes} ends': '{nodes} 结束暂停',
  'A restart brings back {nodes}': '{nodes} 重启并恢复运行',
  'The cut links work again': '被切断的链路恢复',
  'If all faults ended now, the rest of the run would violate {property}.':
    '如果现在结束所有故障，后续运行将违反“{property}”。',
  'A fault of {duration} starts: {action}': '接下来的 {duration} 内：{action}',
  '{duration} after the faults, every client has had a result again':
    '故障结束 {duration} 后，每个客户端都再次得到了结果',
  'Get a stale read from Raft': '让 Raft 返回过期数据',
  'Cut the leader off, write through its successor, then read from the old one.':
    '隔离领导者，通过新领导者写入，再从旧领导者读取。',
  'Goal reached: the old leader returned a value that was already overwritten. Set reads to readIndex to fix that.':
    '目标达成：旧领导者返回了已被覆盖的值。把读取方式设为 readIndex 即可修复。',
  'Watch c1 write x = 1, and c2 read it': '观察 c1 写入 x = 1，c2 读到该值',
  'Cut the leader off from the other servers': '切断领导者与其他服务器的链路',
  'Watch the others elect a new leader': '观察其他服务器选出新领导者',
  'Write x = 2 with c1': '用 c1 写入 x = 2',
  'Read x with c2, which still asks the old leader': '用仍连着旧领导者的 c2 读取 x',
  'Give one RedLock to two clients': '让两个客户端同时持有 RedLock',
  'Pause the holder, and let another client ask until the lease has expired.':
    '暂停持有者，让另一个客户端持续申请，直到租约过期。',
  'Goal reached: c1 and c2 both believe that they hold the lock. RedLock assumes that no pause outlasts a lease.':
    '目标达成：c1 和 c2 都认为自己持有锁。RedLock 假设进程暂停不会比租约更长。',
  'Watch c1 acquire the lock': '观察 c1 获得锁',
  'Pause c1 while it holds the lock': '在 c1 持有锁时暂停它',
  'Send an increment with c2, and watch the lease of c1 expire':
    '用 c2 发送递增请求，观察 c1 的租约到期',
  'Block two-phase commit': '阻塞两阶段提交',
  'Kill the coordinator once the participants are prepared, then read a locked row.':
    '在参与者准备完成后杀死协调者，再读取被锁定的行。',
  'Goal reached: the read waits for a decision that only n1 can make. Restart n1 to free it.':
    '目标达成：读请求在等待只有 n1 才能做出的决定。重启 n1 即可解除阻塞。',
  'Watch the participants prepare the second order': '观察参与者为第二笔订单完成准备',
  'Kill the coordinator n1 before the votes arrive': '在投票到达之前杀死协调者 n1',
  'Read x with c2': '用 c2 读取 x',
  'All faults end, and the system recovers if it can': '所有故障结束，系统开始尝试恢复',
  'Three consistency levels and five protocols': '三种一致性级别与五个协议',
  'Break one yourself': '亲手制造故障',
  'The course': '课程目录',
  'This corrects the belief that {belief}.': '本课纠正一个误解：{belief}。',
  '{name} from {from} does not reach {to}': '{from} 发出的 {name} 没有到达 {to}',
  '{from} sends {name} to {to}': '{from} 向 {to} 发送 {name}',
  '{to} receives {name} from {from}': '{to} 收到 {from} 发来的 {name}',
  'keep timer {0} on {1} between {2} and {3}': '把 {1} 的计时器 {0} 保持在 {2} 到 {3} 之间',
  'limit timer {0} on {1} to {2}': '把 {1} 的计时器 {0} 限制在 {2} 以内',
  'The partition {sides} heals': '网络分区 {sides} 恢复连通',
  'The request of {client} ({request}) fails: {reason}.':
    '{client} 请求“{request}”，但失败了：{reason}。',
};
