import { Document, isCollection, isMap, isScalar, isSeq, type Node } from 'yaml';

import type { ScenarioDocument } from './document.ts';

/**
 * Comments to add to a scenario file: lines at the top, and a trailing comment for each fault ID.
 */
export interface ScenarioNotes {
  readonly head?: readonly string[];
  readonly faults?: ReadonlyMap<string, string>;
}

/** The order of keys in a written scenario. */
const KEY_ORDER: readonly string[] = [
  'name',
  'title',
  'claim',
  'source',
  'baseline',
  'tags',
  'suiteLevel',
  'pinned',
  'edited',
  'seed',
  'protocol',
  'protocolFile',
  'bug',
  'topology',
  'compose',
  'services',
  'hosts',
  'clients',
  'config',
  'network',
  'disk',
  'capacity',
  'startDate',
  'clocks',
  'ties',
  'duration',
  'liveness',
  'idle',
  'maxEvents',
  'runToEnd',
  'model',
  'consistency',
  'promises',
  'workload',
  'script',
  'faults',
  'nemesis',
  'experiment',
  'checks',
  'acceptedDifferences',
  'skippedRoutes',
  'require',
  'properties',
  'origin',
];
const LISTS: readonly string[] = ['script', 'faults'];

/** Formats a scenario as editable YAML, with one line per fault and per operation. */
export function writeScenario(
  document: Partial<ScenarioDocument>,
  notes: ScenarioNotes = {},
): string {
  const ordered = Object.fromEntries(
    Object.entries(document)
      .filter(([, value]) => value !== undefined)
      .sort(([a], [b]) => KEY_ORDER.indexOf(a) - KEY_ORDER.indexOf(b)),
  );
  const yaml = new Document(ordered, { aliasDuplicateObjects: false });
  if (notes.head !== undefined)
    yaml.commentBefore = notes.head.map((line) => ` ${line}`.trimEnd()).join('\n');
  if (isMap(yaml.contents))
    for (const { key, value } of yaml.contents.items) {
      const name = isScalar(key) ? String(key.value) : '';
      if (LISTS.includes(name) && isSeq(value))
        for (const item of value.items) layOut(item, notes.faults);
      else if (isCollection(value)) value.flow = true;
    }
  return yaml.toString({ lineWidth: 0, flowCollectionPadding: true });
}

function layOut(item: unknown, comments: ReadonlyMap<string, string> | undefined): void {
  if (!isMap(item)) return;
  item.flow = true;
  const id: unknown = item.get('id');
  const comment = comments?.get(String(id));
  if (comment !== undefined) (item as Node).comment = ` ${comment}`;
}
