import { toNodeName, type Names } from './target.ts';
import { suggest, type Path } from '../../util/index.ts';
import { acceptsName } from '../../protocols/index.ts';
import type { Problems } from '../spec/problems.ts';
import type {
  RequiredEvent,
  RequiredMetric,
  RequiredOutcome,
  Requirements,
} from '../model/requirements.ts';
import type { RequireEntry, RequiredEventEntry } from '../spec/schema.ts';
import { compileMetricBounds } from './metric-bounds.ts';

/**
 * Compiles the `require` section, and reports unknown names and requirements that cannot be met.
 */
export function compileRequire(
  entry: RequireEntry,
  names: Names,
  problems: Problems,
  liveness: boolean,
): Requirements {
  const checkName = (
    path: Path,
    noun: string,
    value: string,
    candidates: readonly string[],
    key?: string,
  ): void => {
    if (!acceptsName(candidates, value))
      problems.add(path, `unknown ${noun} "${value}"`, suggest(value, candidates), key);
  };
  const outcomes: Record<string, RequiredOutcome> = {};
  for (const [id, outcome] of Object.entries(entry.outcomes ?? {})) {
    checkName(['require', 'outcomes'], 'scripted operation', id, names.stepIds, id);
    outcomes[id] =
      typeof outcome === 'string' ? { type: outcome } : { type: 'ok', answer: outcome.ok };
    if (outcome === 'unanswered' && liveness)
      problems.add(
        ['require', 'outcomes', id],
        'no operation stays unanswered, because the liveness phase waits for all of them',
        'write info or fail, or set `liveness: none`',
      );
  }
  const events = (entry.events ?? []).map((written, index) => {
    const event: RequiredEventEntry & Partial<Record<'node' | 'from' | 'to', string | undefined>> =
      { ...written };
    const path: Path = ['require', 'events', index];
    const nodes = [...names.servers, ...names.clients];
    for (const key of ['node', 'from', 'to'] as const) {
      const value = event[key];
      if (typeof value !== 'string') continue;
      const name = toNodeName(value, names);
      checkName([...path, key], 'node', name, nodes);
      event[key] = name;
    }
    if ('mark' in event) checkName([...path, 'mark'], 'mark', event.mark, names.marks);
    else checkName([...path, 'message'], 'message type', event.message, names.messageTypes);
    return compileEvent(event, path, problems);
  });
  for (const name of Object.keys(entry.states ?? {}))
    checkName(['require', 'states'], 'server', name, names.servers, name);
  const figures: Record<string, RequiredMetric> = {};
  for (const [name, metric] of Object.entries(entry.metrics ?? {})) {
    checkName(['require', 'metrics'], 'metric', name, names.figures, name);
    figures[name] = compileMetricBounds(name, metric, names.metricUnits.get(name), problems);
  }
  return { outcomes, events, states: entry.states ?? {}, figures };
}

function compileEvent(entry: RequiredEventEntry, path: Path, problems: Problems): RequiredEvent {
  const { times } = entry;
  if (times !== undefined && (entry.atLeast !== undefined || entry.atMost !== undefined))
    problems.add(
      path,
      '`times` cannot be combined with `atLeast` or `atMost`',
      'keep `times`, or the bounds',
      'times',
    );
  const atMost = times ?? entry.atMost ?? Infinity;
  const atLeast = times ?? entry.atLeast ?? (entry.atMost === undefined ? 1 : 0);
  if (atLeast > atMost)
    problems.add(
      path,
      `atLeast (${atLeast}) is greater than atMost (${atMost})`,
      'lower `atLeast` or raise `atMost`',
      'atLeast',
    );
  const where = entry.where ?? {};
  const fields = Object.entries(where).map(([field, value]) => `${field} ${String(value)}`);
  const filter = fields.length === 0 ? '' : ` with ${fields.join(', ')}`;
  const common = {
    where,
    atLeast,
    atMost,
    ...(entry.print === 'each' ? { printsEach: true } : {}),
  };
  if ('mark' in entry) {
    const at = entry.node === undefined ? '' : ` at ${entry.node}`;
    return {
      text: `mark ${entry.mark}${at}${filter}`,
      kind: 'mark',
      name: entry.mark,
      node: entry.node ?? null,
      to: null,
      ...common,
    };
  }
  const from = entry.from === undefined ? '' : ` from ${entry.from}`;
  const to = entry.to === undefined ? '' : ` to ${entry.to}`;
  const kind = entry.on ?? 'sent';
  return {
    text: `${entry.message}${from}${to}${filter} ${kind}`,
    kind,
    name: entry.message,
    node: entry.from ?? null,
    to: entry.to ?? null,
    ...common,
  };
}
