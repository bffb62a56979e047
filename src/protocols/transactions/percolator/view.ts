import { combineViews, defineView } from '../../kit/program-view.ts';
import { Oracle } from './oracle.ts';
import { Store } from './store.ts';

/** Displays the oracle's last timestamp and each store's rows and locks. */
export const { view, lane } = combineViews([
  defineView(Oracle, {
    role: 'oracle',
    line: ({ last }) => `oracle at ${last}`,
    lane: ({ last }) => ({ tone: 'rest', role: 'oracle', label: String(last), fields: {} }),
  }),
  defineView(Store, {
    role: 'store',
    line: (store) => `store with ${store.rows.byName.size} rows, ${listLocks(store).length} locked`,
    lane: (store) => {
      const locks = listLocks(store);
      return {
        tone: locks.length > 0 ? 'bound' : 'rest',
        role: locks.length > 0 ? 'locked' : 'store',
        label: locks.join(' '),
        fields: {
          rows: Object.fromEntries(
            [...store.rows.byName].map(([row, { versions }]) => [
              row,
              versions.at(-1)?.value ?? null,
            ]),
          ),
          locks,
        },
      };
    },
  }),
]);

/** Lists the locks as `row@startTs`, for example `x@17`. */
function listLocks({ rows }: Store): string[] {
  return [...rows.byName].flatMap(([row, { lock }]) =>
    lock === null ? [] : [`${row}@${lock.startTs}`],
  );
}
