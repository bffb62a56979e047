import { omit } from '../../util/index.ts';
import type { ScenarioDocument } from './document.ts';

/** A copy of a scenario inside another file, without its descriptions and paths. */
export type Snapshot = Record<string, unknown>;

export function toSnapshot(document: ScenarioDocument): Snapshot {
  const kept = omit(
    document,
    'name',
    'title',
    'claim',
    'source',
    'baseline',
    'protocolFile',
    'origin',
  );
  return JSON.parse(JSON.stringify(kept)) as Snapshot;
}

/** The copy runs the same code as the scenario that it is stored with. */
export function fromSnapshot(
  snapshot: Snapshot,
  { name, title, protocol, seed }: ScenarioDocument,
): ScenarioDocument {
  return { seed, ...snapshot, name, title, protocol } as ScenarioDocument;
}
