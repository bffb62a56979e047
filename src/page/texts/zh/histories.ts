export const HISTORIES: Readonly<Record<string, string>> = {
  primary: '主节点',
  replica: '副本',
  claimant: '竞选者',
  region: '地域',
  server: '服务器',
  head: '链头',
  middle: '链中',
  tail: '链尾',
  outside: '链外',
  master: '主节点',
  'One order explains all results, and it respects real time.':
    '存在一个能解释全部结果的顺序，且它符合真实时间。',
  "One order explains all results, and it respects each client's own order.":
    '存在一个能解释全部结果的顺序，且它符合每个客户端自己的操作顺序。',
  'Causes come before their effects. A read may miss a write that it does not depend on.':
    '原因先于结果。读取可以看不到与它没有因果关系的写入。',
  'The checker has no verdict for these operations.': '检查器对这些操作尚无结论。',
  'A valid order exists, but it is too long to draw.': '存在合法顺序，但太长，无法画出。',
  'The numbers show a valid order.': '编号给出了一个合法顺序。',
  'No order explains all results.': '没有任何顺序能解释全部结果。',
  'No valid order exists, because the arrows form a cycle:': '箭头构成了环，因此不存在合法顺序：',
  '{a} before {b}: one client sent them in this order.': '{a} 先于 {b}：同一客户端按此顺序发出。',
  '{a} before {b}: {a} ended before {b} started.': '{a} 先于 {b}：{a} 结束后 {b} 才开始。',
  '{a} before {b}: {b} read what {a} wrote.': '{a} 先于 {b}：{b} 读到了 {a} 写入的值。',
  '{a} before {b}: {a} read a value that {b} overwrites.':
    '{a} 先于 {b}：{a} 读到的是被 {b} 覆盖之前的值。',
  '{a} before {b}: a read after {a} returned the value of {b}.':
    '{a} 先于 {b}：{a} 之后的读取返回了 {b} 的值。',
  'Click the operations in the order in which they took effect.':
    '请按生效的先后顺序点击各个操作。',
  '✓ Your order is valid for these operations.': '✓ 对这些操作而言，你的顺序是合法的。',
  'Valid so far. Click the next operation, or a numbered one to remove it.':
    '目前合法。请点击下一个操作，或点击已编号的操作将其移除。',
  '✗ Number {place} is too early: {other} ended before it started.':
    '✗ 第 {place} 个操作排得太早：它开始之前，{other} 已经结束。',
  '✗ Number {place} is too early: its client sent {other} first.':
    '✗ 第 {place} 个操作排得太早：同一客户端先发出了 {other}。',
  '✗ Number {place} depends on {other}, but read an older value.':
    '✗ 第 {place} 个操作依赖于 {other}，却读到了更旧的值。',
  '✗ Number {place} read a value that no earlier operation wrote.':
    '✗ 第 {place} 个操作读到的值此前无人写入。',
  'Number {place} cannot be checked at this level.': '无法在此级别检查第 {place} 个操作。',
  '✗ Number {place} does not fit: the value at that point is {value}.':
    '✗ 第 {place} 个操作不成立：此时的值是 {value}。',
  History: '操作历史',
  Linearizable: '线性一致',
  Sequential: '顺序一致',
  Causal: '因果一致',
  '✓ holds': '✓ 成立',
  '✗ violated': '✗ 被违反',
  'not decided': '未判定',
  'Rule: {rule}': '规则：{rule}',
  'Try your own order': '试试你自己的顺序',
  'Show the answer': '显示答案',
  '{shown} of {count} operations are shown. The verdicts cover all of them.':
    '图中显示 {count} 个操作中的 {shown} 个，结论涵盖全部操作。',
  'No request has been sent yet.': '尚未发出任何请求。',
  'time → (not to scale)': '时间 →（未按比例）',
  unknown: '未知',
  stale: '旧值',
  'read {key}': '读 {key}',
  'write {key}': '写 {key}',
  'The request of {client} ({request}) fails.': '{client} 请求“{request}”，但失败了。',
  '{client} gets no result for its request ({request}).':
    '{client} 请求“{request}”后没有等到响应。',
  'The request of {client} ({request}) is acknowledged.':
    '{client} 请求“{request}”，并收到了成功的响应。',
  '{client} reads {key} = {value}, which is stale: a newer write was already acknowledged.':
    '新值已经写入成功，{client} 却读到了旧值 {key} = {value}。',
  '{client} reads {key} and gets {value}.': '{client} 读到 {key} = {value}。',
  succeeded: '成功',
  Requests: '请求',
  'median write: {time}': '写入延迟中位数：{time}',
  'Side: {nodes}': '分区：{nodes}',
  '{count} behind': '落后 {count} 次写入',
  '{client} writes {key} = {value}, which is acknowledged after {time}, when {count} of {total} replicas have received it.':
    '{client} 写入 {key} = {value}，{time} 后得到确认，此时 {total} 个副本中有 {count} 个已收到它。',
  'Every replica now shows {key} = {value}: the inconsistency window of this write lasted {time}.':
    '现在每个副本都能读到 {key} = {value}：这次写入的不一致窗口持续了 {time}。',
  'No write has been acknowledged.': '没有任何写入得到确认。',
  'A typical write took {time}, and {stale} reads returned a stale value.':
    '一次写入通常耗时 {time}，有 {stale} 次读取返回了旧值。',
  Replicas: '副本',
  'Lag in writes': '落后的写入数',
  'Values on each replica': '各副本上的值',
  '{client} switches from {before}, which is down, to {server}; its request succeeds after {time}.':
    '{before} 已宕机，{client} 切换到 {server}，请求在 {time} 后成功。',
  'A typical write took {time}.': '一次写入通常耗时 {time}。',
  '{client} gets no result for its request ({request}), which may still take effect.':
    '{client} 请求“{request}”后没有等到响应，但这个操作仍可能生效。',
  '{count} succeeded': '{count} 个成功',
  '{count} read stale data': '{count} 个读到旧值',
  '{count} failed': '{count} 个失败',
  '{count} with unknown outcome': '{count} 个结果未知',
  'Since the fault': '故障发生以来',
  'Requests since the fault began: {results}.': '故障发生以来的请求中，{results}。',
  '{list}, {item}': '{list}，{item}',
  'Newer writes stay hidden on {nodes} until enough replicas confirm them.':
    '{nodes} 上还有更新的写入，要等足够多的副本确认后才可见。',
};
