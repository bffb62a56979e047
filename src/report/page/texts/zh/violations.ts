/** The sentences in which monitors report a violation. */
export const VIOLATIONS: Readonly<Record<string, string>> = {
  '{node} acknowledged "{command}" (index {n}, term {n2}) to a client, but that entry is not committed.':
    '{node} 向客户端确认了“{command}”（索引 {n}，任期 {n2}），但该条目并未提交。',
  '{node} and {other} both became leader of term {n}.':
    '{node} 和 {other} 都成了任期 {n} 的领导者。',
  '{node} became leader of term {n} with a majority that depends on a double vote.':
    '{node} 靠重复投出的选票凑成多数，成为任期 {n} 的领导者。',
  '{node} became leader of term {n} without the votes of a majority.':
    '{node} 未获多数票就成为任期 {n} 的领导者。',
  '{node} became leader of term {n} without the committed entry at index {n2}.':
    '{node} 成为任期 {n} 的领导者，却缺少索引 {n2} 上已提交的条目。',
  '{node} committed "{command}" (term {n}) at index {n2}, but a different entry is already committed there.':
    '{node} 在索引 {n2} 提交了“{command}”（任期 {n}），但该位置已提交过另一个条目。',
  '{node} diverged from the reference state machine when it applied "{command}" at index {n}.':
    '{node} 应用索引 {n} 的“{command}”时，与参照状态机出现分歧。',
  '{node}, leader of term {n}, committed index {n2} of term {n3} by counting replicas.':
    '任期 {n} 的领导者 {node} 按副本数提交了任期 {n3} 的索引 {n2}。',
  '{node} removed the committed entry at index {n} (term {n2}).':
    '{node} 删除了索引 {n} 上已提交的条目（任期 {n2}）。',
  '{node} served a read of {key} under its lease for term {n}, but term {n2} already has a leader.':
    '{node} 凭任期 {n} 的租约响应了对 {key} 的读取，但任期 {n2} 已有领导者。',
  '{node} served a stale read of {key} from index {n}; index {n2} was acknowledged to a client before the read arrived.':
    '{node} 用索引 {n} 处的状态返回了 {key} 的旧值；而读请求到达前，索引 {n2} 已向客户端确认。',
  "{node} stored an entry of term {n} at index {n2} whose content or predecessor differs from another server's entry with the same index and term.":
    '{node} 在索引 {n2} 存储了任期 {n} 的条目，但其内容或前一条目与另一台服务器上同索引、同任期的条目不同。',
  '{node} voted twice in term {n}: for {first}, then for {second}.':
    '{node} 在任期 {n} 投了两次票：先投给 {first}，又投给 {second}。',
  '{node} went back from term {n} to term {n2}.': '{node} 从任期 {n} 退回到任期 {n2}。',
  '{node}, in term {n}, sent {type} of term {n2}.':
    '{node} 处于任期 {n}，却发送了任期 {n2} 的 {type}。',
  '{node} restarted in term {n} although it had sent messages in term {n2}.':
    '{node} 重启后处于任期 {n}，但它曾在任期 {n2} 发送过消息。',
  '{node} lost durable state in a restart: term {n}, vote for {other}.':
    '{node} 重启时丢失了持久状态：任期 {n}，投票给 {other}。',
  '{node} lost durable state in a restart: the log up to index {n}.':
    '{node} 重启时丢失了持久状态：截至索引 {n} 的日志。',
  '{node} lost durable state in a restart: term {n}, which its last entry has.':
    '{node} 重启时丢失了持久状态：其最后一个条目所属的任期 {n}。',
  'no server': '无',
  '{node} acknowledged index {n} to {other} in term {n2} before syncing the entry to disk.':
    '{node} 在任期 {n2} 尚未刷盘就向 {other} 确认了索引 {n}。',
  '{node} counted its own entry at index {n} toward the quorum before syncing it to disk.':
    '{node} 尚未刷盘就把自己索引 {n} 的条目计入多数派。',
  '{node} moved nextIndex for {other} back to {n}, although matchIndex is {n2}.':
    '{node} 把 {other} 的 nextIndex 退回到 {n}，而 matchIndex 已是 {n2}。',
  '{node} recorded an invalid match index {n} for {other} in term {n2}.':
    '{node} 在任期 {n2} 为 {other} 记录了无效的 matchIndex {n}。',
  '{node} lowered its commit index from {n} to {n2}.': '{node} 把提交索引从 {n} 降到了 {n2}。',
  '{node} set its commit index to {n}, but its log ends at {n2}.':
    '{node} 把提交索引设为 {n}，但它的日志只到 {n2}。',
  '{node} committed {text}, which is durable on no server, not on a majority of {list}.':
    '{node} 提交了{text}，但没有服务器将它持久化，未达到 {list} 的多数。',
  '{node} committed {text}, which is durable on {list} only, not on a majority of {list2}.':
    '{node} 提交了{text}，但只有 {list} 将它持久化，未达到 {list2} 的多数。',
  '{node} committed {text}, but {other} can still become leader without that entry.':
    '{node} 提交了{text}，但缺少该条目的 {other} 仍可能当选。',
  '{node} committed index {n} in term {n2}, but {other} was elected in term {n3} without it.':
    '{node} 在任期 {n2} 提交了索引 {n}，但缺少它的 {other} 在任期 {n3} 当选。',
  '{node} sent its vote for term {n} to {other} before syncing it to disk.':
    '{node} 尚未刷盘就把任期 {n} 的选票发给了 {other}。',
  '{node} requested votes in term {n} before syncing its own vote to disk.':
    '{node} 尚未把自己的选票刷盘就在任期 {n} 请求投票。',
  '{node} campaigned in term {n} without being a voter.':
    '{node} 不是投票成员，却在任期 {n} 参选。',
  '{node} sent {type} for term {n}, but it is not the leader of that term.':
    '{node} 发送了任期 {n} 的 {type}，但它不是该任期的领导者。',
  '{node} advanced to term {n} although {other} is leader of term {n2}, no fault is active and no change was requested.':
    '{node} 进入了任期 {n}，而 {other} 是任期 {n2} 的领导者，且既无故障也无变更请求。',
  '{node} stored an entry with index {n} and term {n2} at an invalid position in its log.':
    '{node} 把索引 {n}、任期 {n2} 的条目存到了日志中无效的位置。',
  '{node} truncated its log from index {n} while it was leader of term {n2}.':
    '{node} 在担任任期 {n2} 的领导者期间，从索引 {n} 起截断了日志。',
  '{node} has inconsistent indexes: applied {n}, committed {n2}, log {n3}.':
    '{node} 的索引相互矛盾：应用至 {n}，提交至 {n2}，日志为 {n3}。',
  '{node} rejected index {n} from {other}, leader of term {n2}, {count} times: the leader does not backtrack.':
    '{node} 已 {count} 次拒绝任期 {n2} 的领导者 {other} 发来的索引 {n}：领导者没有回退。',
  '{node} applied index {n} right after index {n2}.':
    '{node} 在索引 {n2} 之后紧接着应用了索引 {n}。',
  '{node} applied index {n}, but its commit index is only {n2}.':
    '{node} 应用了索引 {n}，但它的提交索引只有 {n2}。',
  '{node} applied "{command}" (term {n}) at index {n2}, where "{command2}" (term {n3}) was applied before.':
    '{node} 在索引 {n2} 应用了“{command}”（任期 {n}），而该位置此前应用的是“{command2}”（任期 {n3}）。',
  '{node} applied "{command}" of session {session} a second time, at index {n}.':
    '{node} 在索引 {n} 再次应用了会话 {session} 的“{command}”。',
  '{node} installed a snapshot for index {n} although it had committed index {n2}.':
    '{node} 已提交至索引 {n2}，却安装了索引 {n} 的快照。',
  'After the faults were healed, {node} has not left joint consensus.':
    '故障修复后，{node} 仍未退出联合共识。',
  'After the faults were healed, {node}, leader of term {n}, has committed only {n2} of {count} entries.':
    '故障修复后，任期 {n} 的领导者 {node} 只提交了 {count} 个条目中的 {n2} 个。',
  'After the faults were healed, {node} has not caught up with the log of {other}, leader of term {n}.':
    '故障修复后，{node} 仍未追上任期 {n} 的领导者 {other} 的日志。',
  'No leader was elected within {time} after all faults were healed.':
    '所有故障修复后，{time} 内没有选出领导者。',
  'The servers did not agree on a leader after the faults were healed.':
    '故障修复后，各服务器未能就领导者达成一致。',
  'A client read {key} = {value}, but the key did not have that value at index {n} (the last index acknowledged before the read began) or later.':
    '客户端读到 {key} = {value}，但从索引 {n}（读取开始前最后确认的索引）起，该键都不是这个值。',
  'A client received {value} for "{command}", but no applied log entry contains that operation.':
    '客户端的“{command}”得到了 {value}，但已应用的日志条目中没有该操作。',
  'Last error of {clients}: {error}': '{clients} 的最后一个错误：{error}',
  '{clients} could not complete a read within {time} after all faults were healed':
    '所有故障修复后，{clients} 未能在 {time} 内完成一次读取',
  '{clients} could not complete a read within {time} of the heal of {nodes} (not healed: {others} {state})':
    '{nodes} 恢复后，{clients} 未能在 {time} 内完成一次读取（未恢复：{others} {state}）',
  '{nodes} formed a healthy, connected quorum for {time}, but committed none of their pending work for more than {time2}.':
    '{nodes} 构成健康且连通的多数派达 {time}，却超过 {time2} 没有提交任何待处理的请求。',
  '{n} acknowledged writes were never applied; the first was {id}.':
    '{n} 次已确认的写入从未生效，第一次是 {id}。',
  'A has {key} at v{n} and B has v{n2}, but no alert was raised.':
    '{key} 在 A 是版本 {n}，在 B 是版本 {n2}，却没有发出告警。',
  '{node} acquired lock {key} while {other} still believed it held the lock.':
    '{node} 获得了锁 {key}，而 {other} 仍认为自己持有该锁。',
  '{node} acquired lock {key} with {time} of validity, while a majority stores it for {time2}.':
    '{node} 获得锁 {key} 时有效期为 {time}，而多数派还会保存它 {time2}。',
  '{node} believed it held lock {key} for {time} after the service had ended the grant.':
    '{node} 在授权结束后的 {time} 内仍认为自己持有锁 {key}。',
  '{node} gave up with {n} of {count} votes and {time} of validity left.':
    '{node} 已得到 {count} 票中的 {n} 票，有效期还剩 {time}，却放弃了加锁。',
  '{node} overwrote {key} = {value} with {other}, so an acknowledged increment was lost.':
    '{node} 用 {other} 覆盖了 {key} = {value}，一次已确认的递增因此丢失。',
  '{node} was granted lock {key} although the grant of {other} should have lasted another {time}.':
    '{node} 被授予锁 {key}，而 {other} 的授权本应再持续 {time}。',
  'lock {key} stayed on {node} for {time} after {client} was done with it, until it expired.':
    '{client} 用完锁 {key} 后，它在 {node} 上又残留了 {time}，直到过期。',
  'lock {key} was granted with fencing token {n} after token {n2}.':
    '锁 {key} 在发放 token {n2} 之后，又发放了 fencing token {n}。',
  "the resource applied {client}'s write to {key} after {other} had written it during {holder}'s critical section.":
    '{other} 在 {holder} 的临界区内写过 {key}，之后资源仍接受了 {client} 的写入。',
  "the resource rejected {client}'s token {n} for {key}, although no higher token was ever issued.":
    '资源拒绝了 {client} 对 {key} 的 token {n}，但从未发放过更大的 token。',
  '{node} wrote {key} and downgraded to a read lock, but {other} wrote it in between.':
    '{node} 写入 {key} 后降级为读锁，但其间 {other} 也写入了它。',
  '{node} reused the lock value {value} of an earlier attempt, so releasing one releases the other.':
    '{node} 重用了此前加锁时的锁值 {value}，释放其中一个就会连带释放另一个。',
  '{node} extended its lock {n} times; maxExtensions is {n2}.':
    '{node} 为锁续期了 {n} 次，而上限是 {n2} 次。',
  '{node} set lock {key} on {server} without a TTL.':
    '{node} 在 {server} 上设置锁 {key} 时没有指定 TTL。',
  '{node} set lock {key} on {server} for {time}; the configured TTL is {time2}.':
    '{node} 在 {server} 上把锁 {key} 的时长设为 {time}，而配置的 TTL 是 {time2}。',
  "{node} removed {other}'s lock {key} on {server}.":
    '{node} 在 {server} 上删除了 {other} 的锁 {key}。',
  'one change under {path} woke {n} contenders instead of {n2}.':
    '{path} 下的一次变更唤醒了 {n} 个竞争者，而本应只唤醒 {n2} 个。',
  '{znode} in {path} watches {target} instead of the znode that it waits for.':
    '{path} 下的 {znode} 监听的是 {target}，而不是它所等待的 znode。',
  'the whole queue': '整个队列',
  '{path} still exists after the transaction that closed its session.':
    '会话已关闭，{path} 却依然存在。',
  'a session deleted {path}, which belongs to another session.':
    '一个会话删除了属于另一个会话的 {path}。',
  "{node} acquired lock {key} with znode {znode}, which exists only in its own server's log.":
    '{node} 凭 znode {znode} 获得了锁 {key}，但它只存在于所连服务器的日志中。',
  '{node} acquired lock {key} with znode {znode} while {other} was ahead of it in the queue.':
    '{node} 凭 znode {znode} 获得了锁 {key}，但 {other} 还排在它前面。',
  '{node} became holder number {n} of {key}, which has {count} permits.':
    '{node} 成为 {key} 的第 {n} 个持有者，而许可只有 {count} 个。',
  '{node} acquired lock {key} with a znode created at zxid {n}, after a client whose znode was created at zxid {n2}.':
    '{node} 的 znode 创建于 zxid {n}，却比创建于 zxid {n2} 的客户端更晚获得锁 {key}。',
  '{node} is still waiting although {path} is first in its queue.':
    '{node} 仍在等待，而 {path} 已排在队首。',
  '{path} is still in the queue and its session is alive, but its client has abandoned it.':
    '{path} 仍在队列中且会话存活，但客户端已将它遗弃。',
  '{node} expired a session after {time} without contact; its timeout is {time2}.':
    '{node} 在失联 {time} 后就让会话过期，而会话超时是 {time2}。',
  '{node} has not expired a session after {time} without contact; its timeout is {time2}.':
    '{node} 在失联 {time} 后仍未让会话过期，而会话超时是 {time2}。',
  '{node} had seen zxid {n} and then received a response from the older zxid {n2}.':
    '{node} 已见过 zxid {n}，却又收到来自更旧的 zxid {n2} 的响应。',
  '{node} received {event} for {path} at zxid {n} after a response had already shown zxid {n2}.':
    '{node} 在响应已反映 zxid {n2} 之后，才收到 {path} 在 zxid {n} 的 {event} 事件。',
  '{node} still holds reservations for {gids}.': '{node} 仍保留着为 {gids} 预留的资源。',
  '{node} is still in doubt about {gids}.': '{node} 仍不知道 {gids} 的结果。',
  '{node} is still resending its decision on {gids}.': '{node} 仍在重发对 {gids} 的决定。',
  '{gid} was decided as {outcome} and then as {outcome2}.':
    '{gid} 先被决定{outcome}，后又被决定{outcome2}。',
  '{gid} was confirmed without a successful Try from {nodes}.':
    '{nodes} 的 Try 没有成功，{gid} 却被确认。',
  '{node} sent {type} for {gid} before syncing {text} to disk.':
    '{node} 尚未把{text}刷盘，就发送了 {gid} 的 {type}。',
  'its record': '相应的记录',
  'the registration': '分支登记',
  'the decision': '决定',
  'the reservation': '预留记录',
  'the effect': '执行结果',
  'the cancellation': '取消记录',
  '{gid} at {node}: {call} took effect {n} times.': '{gid} 的 {call} 在 {node} 上生效了 {n} 次。',
  '{gid} at {node}: {call} took effect without a reservation.':
    '{gid} 在 {node} 上没有预留，{call} 却生效了。',
  '{gid} at {node}: a late Try reserved after the Cancel, so the reservation will never be released.':
    '{gid} 迟到的 Try 在 Cancel 之后于 {node} 预留了资源，这笔预留永远不会释放。',
  '{gid} had mixed outcomes: {outcome} at {node} but {outcome2} at {other}.':
    '{gid} 的结果不一致：在 {node} 是{outcome}，在 {other} 却是{outcome2}。',
  '{n} units of {kind} were created.': '凭空多出 {n} 个单位的 {kind}。',
  '{n} units of {kind} were lost.': '丢失了 {n} 个单位的 {kind}。',
  '{text} (detected at {node}).': '{text}（在 {node} 发现）。',
  '{account} is overdrawn: its balance is {n}.': '{account} 已透支，余额为 {n}。',
  '{gid} has not ended: it was never decided.': '{gid} 尚未结束：始终没有做出决定。',
  '{gid} has not ended: the {outcome} decision has not reached every branch.':
    '{gid} 尚未结束：{outcome}的决定没有到达所有分支。',
  'The transaction id {gid} was used twice.': '事务标识 {gid} 被使用了两次。',
  '{node} voted yes on {gid} and then ended it with {outcome} without receiving that decision.':
    '{node} 对 {gid} 投了赞成票，却在未收到决定时自行{outcome}。',
  '{node} acknowledged the decision on {gid} without reporting its heuristic outcome.':
    '{node} 确认了对 {gid} 的决定，却没有上报自己的启发式结果。',
  '{node} restarted without restoring the lock on row {row} for the prepared branch {gid}.':
    '{node} 重启后没有为已准备的分支 {gid} 恢复行 {row} 的锁。',
  '{node} voted to commit {gid}, but took its locks again after the coordinator had accepted its work.':
    '{node} 投票提交 {gid}，但它在协调者接受其执行结果之后重新加过锁。',
  '{owner} acquired the lock on row {row} at {node} while the prepared branch {gid} still needed it.':
    '{owner} 在 {node} 获得了行 {row} 的锁，而已准备的分支 {gid} 仍需要它。',
  '{node} asked {other} to prepare {gid}, which was already decided as {outcome}.':
    '{node} 要求 {other} 准备 {gid}，但该事务已决定{outcome}。',
  '{node} voted yes on {gid} although its disk already has the {outcome} record.':
    '{node} 对 {gid} 投了赞成票，但它的磁盘上已有{outcome}记录。',
  '{gid} is still active, but {node} was instructed to abort it as an unknown transaction.':
    '{gid} 仍在进行，{node} 却被要求把它当作未知事务回滚。',
  '{node} has no record of {gid} and presumed {outcome}, but it was never decided.':
    '{node} 没有 {gid} 的记录并推定{outcome}，但该事务从未有过决定。',
  '{node} has no record of {gid} and presumed {outcome}, but it was decided as {outcome2}.':
    '{node} 没有 {gid} 的记录并推定{outcome}，但实际的决定是{outcome2}。',
  '{node} forgot {gid} although {others} may still inquire about it.':
    '{node} 清除了 {gid} 的记录，但 {others} 仍可能来询问。',
  '{node} forgot its heuristic outcome of {gid} without reporting it.':
    '{node} 未经上报就清除了 {gid} 的启发式结果。',
  '{gid} is being committed without a yes vote from {nodes}.':
    '{gid} 没有得到 {nodes} 的赞成票就被提交。',
  'Request {id} was committed twice, as {gid} and as {other}.':
    '请求 {id} 被提交了两次，分别是 {gid} 和 {other}。',
  '{gid} ended with {outcome} at {node} but with {outcome2} at {other}.':
    '{gid} 在 {node} 以{outcome}结束，在 {other} 却以{outcome2}结束。',
  '{gid} was decided as {outcome}, but {node} ended it with {outcome2}.':
    '{gid} 的决定是{outcome}，{node} 却将它{outcome2}。',
  '{gid} was decided as {outcome}, but {node} had made a heuristic decision to {outcome2}.':
    '{gid} 的决定是{outcome}，但 {node} 已启发式地决定{outcome2}。',
  'An audit of {accounts} found {n} units of {kind} too many.':
    '对 {accounts} 的对账发现 {kind} 多了 {n} 个单位。',
  'An audit of {accounts} found {n} units of {kind} too few.':
    '对 {accounts} 的对账发现 {kind} 少了 {n} 个单位。',
};
