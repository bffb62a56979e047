/** The checker's explanations of a history that has no valid order. */
export const ANOMALIES: Readonly<Record<string, string>> = {
  'Stale read: {text}': '过期读：{text}',
  'Stale value: {text}': '过期的值：{text}',
  'Stale compare: {text}': '过期的比较：{text}',
  'Wrong refusal: {text}': '错误的拒绝：{text}',
  'Non-monotonic read: {text}': '非单调读：{text}',
  'Disagreeing reads: {text}': '读取相互矛盾：{text}',
  'Lost update: {text}': '更新丢失：{text}',
  'Lost increment: {text}': '递增丢失：{text}',
  'Impossible answer: {text}': '不可能的结果：{text}',
  'Read from the future: {text}': '读到未来的值：{text}',
  'Read of a value that was never written: {text}': '读到从未写入的值：{text}',
  'Read of a failed write: {text}': '读到失败的写入：{text}',
  "Causal reversal: {text} ({id}) although {other}'s {key} = {value} is in its causal past.":
    '因果倒置：{text}（{id}），但 {other} 写入的 {key} = {value} 在因果上先于这次读取。',
  'No order of these {n} operations explains all their results.':
    '这 {n} 个操作无论怎样排序，都无法解释它们的全部结果。',
  '{client} read {key} = {value}': '{client} 读到 {key} = {value}',
  '{client} had read {key} = {value}': '{client} 已读到 {key} = {value}',
  '{client} changed {key} from {from} to {to}': '{client} 把 {key} 从 {from} 改为 {to}',
  '{client} found that {key} is not {value}': '{client} 发现 {key} 不是 {value}',
  "{text} after {client}'s write {key} := {value} had already been acknowledged.":
    '{text}，而此前 {client} 写入的 {key} = {value} 已得到确认。',
  '{text} after {client} changed {key} from {from} to {to}.':
    '{text}，而此前 {client} 已把 {key} 从 {from} 改为 {to}。',
  '{text} after {client} had read the newer value {value}.':
    '{text}，而此前 {client} 已读到较新的值 {value}。',
  '{text} after having read the newer value {value}.': '{text}，而它此前已读到较新的值 {value}。',
  '{text}; {value} had been read before that.': '{text}；在那之前已有读取返回过 {value}。',
  '{text} before {client} started to write that value.':
    '{text}，而那时 {client} 还没有开始写入该值。',
  '{text}, but no order of the other operations allows that result.':
    '{text}，但其他操作无论怎样排序都得不到这个结果。',
  '{text}, but {value} had not been written by then.': '{text}，但那时 {value} 尚未写入。',
  '{text}, but the value cannot have been {value} at any point during that operation.':
    '{text}，但该操作期间的任何时刻，值都不可能是 {value}。',
  "{text}, but {client}'s write of {value} had failed.":
    '{text}，但 {client} 对 {value} 的写入已经失败。',
  '{text} and {text2}, but only one of them can have seen {value}.':
    '{text}，{text2}，但两者中只有一个可能看到 {value}。',
  '{text} and {text2} after both writes had completed, but only one of them can be the latest.':
    '两次写入都完成后，{text}，{text2}，但最新的值只能有一个。',
  '{text} and {text2}, but each write completed before the other value was read, and only one of them can be the latest.':
    '{text}，{text2}，但每次写入都在另一个值被读到之前完成，而最新的值只能有一个。',
  '{text} again after {value}, which {client} read, had overwritten it.':
    '{text}，但该值此前已被 {client} 读到的 {value} 覆盖。',
  'reads returned {first}, then {second}, then {third} again, although that value was written only once.':
    '读取先返回 {first}，再返回 {second}，又返回 {third}，但该值只写入过一次。',
  '{client} read {n}, but an increment of {n2} had already been acknowledged.':
    '{client} 读到 {n}，但此前已确认了增量 {n2}。',
  '{client} read {n}, but {count} increments that add up to {n2} had already been acknowledged.':
    '{client} 读到 {n}，但此前已确认了 {count} 次递增，合计 {n2}。',
};
