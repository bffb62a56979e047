import type { IdleState } from '../../protocols/index.ts';
import { AdapterNode } from './adapter-node.ts';
import type { AdapterSettings } from './options.ts';

/** A process may add this many intervals, two for each server and one for each key. */
const OWN_INTERVALS = 4;

/** The suite cannot see an adapter's tables, but it can see the intervals that its requests leave. */
export function createIdleState({ maxIntervals }: AdapterSettings): IdleState {
  return {
    retentionUs: () => 0,
    listTables: (program, _config, { servers, keys }) => {
      if (!(program instanceof AdapterNode)) return [];
      program.note(
        '`state-bounded` counts only the intervals of an adapter, not its tables or files.',
        { isDetail: true },
      );
      const maxSize = maxIntervals ?? OWN_INTERVALS + 2 * servers + keys;
      return [
        {
          name: 'added intervals (see adapter.maxIntervals)',
          size: program.countAddedIntervals(),
          maxSize,
        },
      ];
    },
  };
}
