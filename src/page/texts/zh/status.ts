/** Errors, the progress of a search, and the outcome of a run. */
export const STATUS: Readonly<Record<string, string>> = {
  'A link can have up to {n} characters and {n2} kB of scenarios, and this one has more. Share the saved file instead.':
    '链接最多包含 {n} 个字符和 {n2} kB 的场景，此链接超出了上限。请改为分享保存的文件。',
  'This is not a link to a scenario. Check that all of it was copied.':
    '这不是场景链接。请检查是否复制完整。',
  'This link has {n} scenarios, and up to {n2} can be shown together.':
    '此链接包含 {n} 个场景，但最多只能同时显示 {n2} 个。',
  'This playground has no scenario {name}. Search for it below.':
    '演练场中没有场景 {name}。请在下方搜索。',
  'A newer splitbrain made this link. Open it in a newer playground.':
    '此链接由更新版本的 splitbrain 生成。请在更新版本的演练场中打开。',
  'This link is damaged. Check that all of it was copied.': '链接已损坏。请检查是否复制完整。',
  'This link refers to code. The playground runs only built-in protocols.':
    '此链接引用了代码。演练场只运行内置协议。',
  'The simulator failed: {message}': '模拟器出错：{message}',
  'The run was stopped after {time}. Shorten it, or use the command line.':
    '运行在 {time} 后被终止。请缩短场景，或改用命令行。',
  "This run exceeds the playground's limit of {0} events. Shorten it, or use the report command.":
    '本次运行超出了演练场 {0} 个事件的上限。请缩短场景，或改用 report 命令。',
  'Run {0} failed. Shrinking it…': '第 {0} 次运行失败，正在精简…',
  'Run {0} failed.': '第 {0} 次运行失败。',
  'Run {0} failed. Faults after shrinking: {1}.': '第 {0} 次运行失败，已精简为 {1} 个故障。',
  'No failure was found up to run {0}.': '{0} 次运行均未发现反例。',
  'Searching: no failure up to run {0}…': '搜索中：已运行 {0} 次，尚未发现反例…',
  'The faults break an assumption of the protocol: {0}.': '这些故障破坏了协议的一项假设：{0}。',
  'no client pauses for longer than its lease': '客户端的暂停不会比租约更长',
  'no server forgets its locks in a restart': '服务器重启后不会忘记已授予的锁',
  'the network does not duplicate requests': '网络不会重复投递请求',
  'no message is delayed beyond its assumed lifetime': '消息的延迟不会超过假定的最长存活时间',
  'clocks run at about the true rate': '时钟的速率大致准确',
  'a disk keeps what was synced': '磁盘不会丢失已刷盘的数据',
  'not exercised': '未触发',
  'expected failure': '预期的失败',
  '{property} was expected to fail, but passed in this run.':
    '预期“{property}”会被违反，但它在本次运行中成立。',
  excused: '已豁免',
  'A holder is never paused for longer than its lease.': '持有者的暂停不会比租约更长。',
  'Without fencing, a write reaches the resource before its client gives up on it.':
    '不使用 fencing token 时，写入会在客户端放弃它之前到达资源。',
  'non-deterministic': '非确定性',
  violated: '被违反',
  inconclusive: '无法判定',
  passed: '通过',
  '{property} was violated and excused: {reason}.': '“{property}”被违反，但已豁免：{reason}。',
};
