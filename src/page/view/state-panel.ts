import { LOG_FIELD, LOG_FIRST_FIELD } from '../../protocols/index.ts';
import type { Store } from '../app/store.ts';
import { findConflicts, entryAt, extractLog, parseTerm, type NodeLog } from '../model/logs.ts';
import { byId, h, replace, escapeControls } from './dom.ts';
import { renderValue } from './inspector.ts';
import { createStateSwatch } from './swatch.ts';

const SHOWN_ENTRIES = 40;
const LOG_FIELDS: readonly string[] = [LOG_FIELD, LOG_FIRST_FIELD];

/** Mounts the States tab: each node's state at the cursor, and replicated logs side by side. */
export function mountStates(store: Store): void {
  const element = byId('panel-state');
  store.listen((state) => {
    if (state.tab !== 'state') return;
    const { model, states } = store.current;
    if (state.cursor < 0) {
      replace(
        element,
        h(
          'p',
          { class: 'empty' },
          model.count === 0
            ? 'This run has no events.'
            : 'No event is selected. Click one in the diagram, or press →.',
        ),
      );
      return;
    }
    const now = model.names.map((_, node) => states.at(node, state.cursor));
    const logs = now
      .map(({ fields }, node) => extractLog(node, fields))
      .filter((log) => log !== null);
    const time = (model.timeUs(state.cursor) / 1_000_000).toFixed(6);
    replace(
      element,
      h('h3', {}, `States at event ${model.data.rows.event[state.cursor]!}, ${time} s`),
      logs.length === 0 ? null : renderLogs(logs, model.names),
      h(
        'div',
        { class: 'cards' },
        ...now.map(({ look, fields }, node) =>
          h(
            'section',
            { class: 'card', 'data-node': model.names[node]! },
            h(
              'h4',
              {},
              createStateSwatch(look.tone),
              ` ${model.names[node]!} `,
              h('span', { class: 'role' }, `${look.role} ${look.label}`),
            ),
            h(
              'dl',
              { class: 'facts' },
              ...Object.entries(fields)
                .filter(([name]) => !LOG_FIELDS.includes(name))
                .flatMap(([name, value]) => [
                  h('dt', {}, escapeControls(name)),
                  h('dd', {}, renderValue(value)),
                ]),
            ),
          ),
        ),
      ),
    );
  });
}

/**
 * Renders the logs with one row per node and one column per index. Each cell shows the entry's
 * term. Committed entries are bold, and conflicting entries are framed.
 */
function renderLogs(logs: readonly NodeLog[], names: readonly string[]): HTMLElement {
  const last = Math.max(...logs.map(({ first, entries }) => first + entries.length - 1), 1);
  const first = Math.max(Math.min(...logs.map((log) => log.first)), last - SHOWN_ENTRIES + 1);
  const conflicts = findConflicts(logs);
  const indexes = Array.from(
    { length: Math.max(0, last - first + 1) },
    (_, offset) => first + offset,
  );
  const hidden = first - Math.min(...logs.map((log) => log.first));
  return h(
    'div',
    { class: 'scroll', tabindex: 0, role: 'region', 'aria-label': 'Logs' },
    h(
      'p',
      {},
      `Log terms by index${hidden > 0 ? `, last ${indexes.length} entries (${hidden} earlier entries omitted)` : ''}. `,
      conflicts.length > 0
        ? h(
            'strong',
            { class: 'bad', 'data-testid': 'conflict' },
            `The logs conflict at index ${conflicts[0]!}${conflicts.length > 1 ? ` and ${conflicts.length - 1} more` : ''}.`,
          )
        : 'The logs have no conflicting entries.',
    ),
    h(
      'table',
      { class: 'logs' },
      h(
        'thead',
        {},
        h(
          'tr',
          {},
          h('th', { scope: 'col' }, 'node'),
          ...indexes.map((index) => h('th', { scope: 'col' }, String(index))),
        ),
      ),
      h(
        'tbody',
        {},
        ...logs.map((log) =>
          h(
            'tr',
            {},
            h(
              'th',
              { scope: 'row' },
              `${names[log.node]!} `,
              h('span', { class: 'commit' }, `commit ${log.commit}`),
            ),
            ...indexes.map((index) => renderLogCell(log, index, conflicts)),
          ),
        ),
      ),
    ),
  );
}

export function renderLogCell(
  log: NodeLog,
  index: number,
  conflicts: readonly number[],
): HTMLElement {
  const entry = entryAt(log, index);
  if (entry === undefined)
    return h(
      'td',
      { class: index < log.first ? 'compacted' : 'absent' },
      index < log.first ? '·' : '',
    );
  const committed = index <= log.commit;
  const conflict = conflicts.includes(index);
  const term = parseTerm(entry);
  return h(
    'td',
    {
      class: `term-${Number(term) % 6}${committed ? ' committed' : ' uncommitted'}${conflict ? ' conflict' : ''}`,
      title: `index ${index}, term ${escapeControls(entry)}${committed ? ', committed on this node' : ', not committed on this node'}${conflict ? ', conflicts with another node' : ''}`,
    },
    term,
  );
}
