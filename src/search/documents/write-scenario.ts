import { Document, isCollection, isMap, isScalar, isSeq } from 'yaml';

import {
  joinFaults,
  PROTOCOLS,
  resolveDefaultProfile,
  toRunSubject,
} from '../../scenario/index.ts';
import { omit } from '../../util/index.ts';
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
  'workload',
  'script',
  'faults',
  'nemesis',
  'experiment',
  'checks',
  'acceptedDifferences',
  'skippedRoutes',
  'requiredMarks',
  'require',
  'assumes',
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
    Object.entries(toWrittenScenario(document))
      .filter(([, value]) => value !== undefined)
      .sort(([a], [b]) => KEY_ORDER.indexOf(a) - KEY_ORDER.indexOf(b)),
  );
  const yaml = new Document(ordered, { aliasDuplicateObjects: false });
  if (notes.head !== undefined)
    yaml.commentBefore = notes.head.map((line) => ` ${line}`.trimEnd()).join('\n');
  if (isMap(yaml.contents))
    for (const { key, value } of yaml.contents.items) {
      const name = isScalar(key) ? String(key.value) : '';
      if (name === 'faults' && isMap(value) && value.has('scheduled'))
        for (const inner of value.items)
          layOut(inner.value, inner.value === value.get('scheduled'), notes);
      else layOut(value, LISTS.includes(name), notes);
    }
  return yaml.toString({ lineWidth: 0, flowCollectionPadding: true });
}

/** Returns the data of a file that gives the same run as the document. */
function toWrittenScenario(document: Partial<ScenarioDocument>): object {
  const { protocol: name, nemesis } = document;
  const protocol = name === undefined ? undefined : PROTOCOLS[name];
  const subject = protocol && toRunSubject(protocol);
  const whole = name === undefined || subject?.selfDriven ? document : keepClientsIdle(document);
  // For nodes and services, `default` under `faults` would mean their own profile.
  const mayHaveOwn = name !== undefined && subject?.selfDriven !== false;
  const isLiteral = mayHaveOwn && resolveDefaultProfile(document, 'nodes') !== document;
  if (nemesis === undefined || isLiteral) return whole;
  return { ...omit(whole, 'nemesis'), faults: joinFaults(document) };
}

/** Keeps a document without operations from getting the default workload when it is read again. */
export function keepClientsIdle<Data extends Partial<ScenarioDocument>>(document: Data): Data {
  const { workload, script, topology } = document;
  const isSettled = (workload ?? script) !== undefined || topology?.clients === 0;
  return isSettled ? document : { ...document, script: [] };
}

/** Puts a value on one line, or each item of it. */
function layOut(value: unknown, isByItem: boolean, notes: ScenarioNotes): void {
  if (!isCollection(value)) return;
  if (!isByItem || !isSeq(value) || value.items.length === 0) {
    value.flow = true;
    return;
  }
  for (const item of value.items.filter(isMap)) {
    item.flow = true;
    const comment = notes.faults?.get(String(item.get('id')));
    if (comment !== undefined) item.comment = ` ${comment}`;
  }
}
