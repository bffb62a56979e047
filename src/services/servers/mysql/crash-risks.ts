// Overview: The engine keeps all data through a crash. A run in which a real server could have lost
// or corrupted some therefore cannot pass.

import { IncarnationEnv, type NodeEnv } from '../../../sim/index.ts';

const FLUSH = 'innodb_flush_log_at_trx_commit';

/**
 * Each pattern matches an assignment that is not known to be safe, such as one of a parameter. The
 * values are those of `mariadbd --verbose --help`.
 */
const RELAXED_SETTINGS = [
  // With 2, a commit reaches the operating system, which a kill does not affect.
  { name: FLUSH, safe: '[123]', needsPowerLoss: false },
  { name: FLUSH, safe: '[13]', needsPowerLoss: true },
  { name: 'innodb_doublewrite', safe: '1|on|true', needsPowerLoss: true },
  { name: 'aria_group_commit', safe: 'none|hard', needsPowerLoss: true },
  { name: 'aria_sync_log_dir', safe: 'newfile|always', needsPowerLoss: true },
  { name: 'sync_frm', safe: '1|on|true', needsPowerLoss: true },
].map(({ name, safe, needsPowerLoss }) => ({
  name,
  needsPowerLoss,
  pattern: new RegExp(
    `\\b${name}\`?\\s*:?=(?!\\s*["']?(?:${safe}|default)["']?\\s*(?:[,;]|$))`,
    'i',
  ),
}));

/** The data that a crash of one incarnation could lose. A restart undoes `SET GLOBAL`. */
export class CrashRisks {
  readonly #relaxed = new Set<(typeof RELAXED_SETTINGS)[number]>();
  /** A power loss is the only end that the program is not told of. */
  end: 'shutdown' | 'kill' | 'power-loss' = 'power-loss';

  track(sql: string): void {
    for (const setting of RELAXED_SETTINGS)
      if (setting.pattern.test(sql)) this.#relaxed.add(setting);
  }

  /** Call it when the next incarnation starts. `unsafeTables` are those that are not crash-safe. */
  report(env: NodeEnv, unsafeTables: readonly string[]): void {
    if (this.end === 'shutdown') return;
    const { untested } = IncarnationEnv.hostOf(env).simulation.limits;
    for (const { name, needsPowerLoss } of this.#relaxed)
      if (this.end === 'power-loss' || !needsPowerLoss)
        untested.add(
          `${env.name} crashed with ${name} relaxed. A real server can then lose acknowledged commits, which is not simulated. Leave the setting at its default, or do not crash ${env.name}.`,
        );
    if (unsafeTables.length > 0)
      untested.add(
        `${env.name} crashed with tables that are not crash-safe: ${unsafeTables.join(', ')}. A real server can then lose or corrupt their rows, which is not simulated. Use InnoDB, or do not crash ${env.name}.`,
      );
  }
}
