import { choice, count, duration, flag } from './config-rows.ts';
import type { ConfigRow } from './config-table.ts';

/** Creates the entries of `config.options` in `defineProtocol`. */
export const configOption: {
  /** A duration such as `'50ms'`. Nodes receive it in microseconds, under the key plus `Us`. */
  duration(defaultValue: string, description: string): ConfigRow<number, 'Us'>;
  /** An integer within an inclusive range, which is `[0]` by default. */
  count(
    defaultValue: number,
    description: string,
    range?: readonly [min: number, max?: number],
  ): ConfigRow<number, ''>;
  /** `true` or `false`. */
  flag(defaultValue: boolean, description: string): ConfigRow<boolean, ''>;
  /** One of `values`. The first is the default. */
  choice<const Value extends string>(
    values: readonly [Value, ...Value[]],
    description: string,
  ): ConfigRow<Value, ''>;
} = { duration, count, flag, choice };
