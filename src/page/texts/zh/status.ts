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
  '{0} needs a value: {1}': '{0} 需要一个值：{1}',
  '{0} takes {1}, not {2}': '{0} 的值应为 {1}，而不是 {2}',
  text: '文本',
  'an integer': '整数',
  '[expected, new]': '[预期值, 新值]',
  '{0} cannot pay itself': '{0} 不能向自己转账',
  'use a different account for {0} or {1}': '请把 {0} 或 {1} 改为其他账户',
  '{0} is the seller and cannot place an order': '{0} 是卖家，不能下单',
  'use a different {0}': '请换一个 {0}',
  '{0} takes {1}; "{2}" is not a known key': '{0} 的值应形如 {1}，其中没有字段“{2}”',
  '{0} takes {1}, but {2} is missing': '{0} 的值应形如 {1}，但缺少 {2}',
  'add {0}': '请补上 {0}',
  '{0} takes {1}, but {2} is {3}': '{0} 的值应形如 {1}，但 {2} 是 {3}',
  'put "{0}" in quotes': '请给 {0} 加上引号',
  'use an account name': '请填写账户名',
  'use an integer of 1 or more{0}': '请填写不小于 1 的整数{0}',
  'audit takes a list of accounts, but one element is {0}':
    '对账的值应为账户列表，但其中一项是 {0}',
  '"{0}" is not a valid lock name: it would be mistaken for a contender for "{1}"':
    '“{0}”不能用作锁名，它会被误认为“{1}”的竞争者',
  'use a name without a slash': '请使用不含斜杠的名称',
  '"{0}" is not a valid lock name: ZooKeeper has no relative paths':
    '“{0}”不能用作锁名，ZooKeeper 不支持相对路径',
  'use a name other than . or ..': '请使用 . 和 .. 以外的名称',
  copied: '已复制',
  'No stale read: the old leader must stay up and cut off. Undo, and try again.':
    '没有出现过期读：旧领导者必须保持运行且一直被隔离。请撤销后再试。',
  'The fix works: with reads set to {reads}, the old leader did not return the old value.':
    '修复生效：读取方式改为 {reads} 后，旧领导者没有返回旧值。',
  'The simulator failed: {message}': '模拟器出错：{message}',
  'The run was stopped after {time}. Shorten it, or use the command line.':
    '运行在 {time} 后被终止。请缩短场景，或改用命令行。',
  "This run exceeds the playground's limit of {0} events. Shorten it, or use the report command.":
    '本次运行超出了演练场 {0} 个事件的上限。请缩短场景，或改用 report 命令。',
  'Tried {0} with your settings, the operations {1}, and random faults.':
    '搜索范围：采用当前设置的 {0}，执行 {1} 操作，并随机注入故障。',
  '{0} Assumed: {1}': '{0}假设：{1}',
  'No failure up to seed {0}… {1}': '已尝试 {0} 个种子，尚未发现反例。{1}',
  'No failure in {0} seeds, but the faults of the scenario itself cause one. {1}':
    '{0} 个种子均未发现反例，但场景自带的故障会引发一个。{1}',
  'No failure in {0} seeds. {1}': '{0} 个种子均未发现反例。{1}',
  'Seed {0} failed. {1}': '种子 {0} 发现了反例。{1}',
  'Seed {0} failed. Shrinking it…': '种子 {0} 发现了反例，正在精简…',
  'Seed {0} failed. Faults after shrinking: {1}. {2}':
    '种子 {0} 发现了反例，已精简为 {1} 个故障。{2}',
  'A failure that the search found': '搜索发现的反例',
  'not exercised': '未触发',
  'expected failure': '预期的失败',
  '{property} was expected to fail, but passed in this run.':
    '预期“{property}”会被违反，但它在本次运行中成立。',
  excused: '已豁免',
  '{summary} (assumed: {assumed})': '{summary}（假设：{assumed}）',
  'A holder is never paused for longer than its lease.': '持有者的暂停不会比租约更长。',
  'Without fencing, a write reaches the resource before its client gives up on it.':
    '不使用 fencing token 时，写入会在客户端放弃它之前到达资源。',
  'non-deterministic': '非确定性',
  violated: '被违反',
  inconclusive: '无法判定',
  passed: '通过',
  '{property} was violated and excused: {reason}.': '“{property}”被违反，但已豁免：{reason}。',
};
