import { MODEL_TABLE, modelEntry, type ModelName } from '../../checker/model-table.ts';
import type { Model } from '../../checker/models/model.ts';
import type { NodeProgram } from '../../sim/engine/env.ts';
import { readConfig, type ConfigTable } from './config/config-table.ts';
import type { LaneReader, LaneValue } from './lane.ts';
import { suggest } from '../../util/nearest.ts';
import { programData } from './program-data.ts';
import { ANY_WORD, type ProtocolDefinition, type ServerView } from './protocol.ts';

type Needed = 'name' | 'createServer' | 'createClient' | 'operations';

/** What a protocol needs at least: its servers, its clients, and what these can be asked. All else has a default. */
export type SmallProtocol<Config, Monitor> = Pick<ProtocolDefinition<Config, Monitor>, Needed> &
  Partial<Omit<ProtocolDefinition<Config, Monitor>, Needed | 'model' | 'specification'>> & {
    /** The data type that judges the operations: by name, or as a specification. */
    readonly model?: ModelName | Model | null;
  };

/** A program that says of itself what pictures and texts show; without it they show its public fields. */
interface Describing {
  readonly role?: unknown;
  describe?(): unknown;
}

/**
 * A protocol of one's own, for scenario files and everything that runs them.
 *
 * Without `invariants` and `model` a run shows that clients are served and that no node throws. Reports show the public fields
 * of running programs, or what their `describe()` returns; a field `role` is what selectors such as `leader` go by.
 */
export function defineProtocol<Config = Readonly<Record<string, unknown>>, Monitor = undefined>(
  small: SmallProtocol<Config, Monitor>,
): ProtocolDefinition<Config, Monitor> {
  const { model = null, ...parts } = small;
  if (typeof model === 'string') refuseUnknown(model, small.name);
  const table: ConfigTable = small.configTable ?? {};
  return {
    parseConfig: (input, servers) => readConfig(small.name, table, input, servers) as Config,
    createMonitor: () => undefined as Monitor,
    view: VIEW,
    lane: () => readLane,
    invariants: [],
    bugs: [],
    messageTypes: ANY_WORD,
    marks: ANY_WORD,
    configKeys: Object.fromEntries(
      Object.entries(table).map(([key, { sentence }]) => [key, sentence] as const),
    ),
    ...parts,
    ...(typeof model === 'object' && model !== null
      ? { model: null, specification: model }
      : // Programs that read this type know the names that it had first.
        { model: model as ProtocolDefinition['model'] }),
  };
}

/** Programs in JavaScript have no compiler that looks at the word. */
function refuseUnknown(model: string, protocol: string): void {
  if (modelEntry(model) !== undefined) return;
  const known = MODEL_TABLE.map(({ name }) => name);
  throw new RangeError(
    `there is no model "${model}" for what clients of ${protocol} see: ${suggest(model, known)}`,
  );
}

/** The word for a program: its field `role`, or the name of its class, `job queue` of a `JobQueue`. */
function roleOf(program: NodeProgram): string {
  const { role } = program as Describing;
  if (typeof role === 'string' && role !== '') return role;
  const { name } = program.constructor;
  return name === 'Object' ? 'up' : name.replaceAll(/(?<=[a-z\d])(?=[A-Z])/g, ' ').toLowerCase();
}

function fieldsOf(program: NodeProgram): Readonly<Record<string, LaneValue>> {
  const described = (program as Describing).describe?.();
  if (typeof described === 'string') return { state: described };
  const data = programData(described ?? program);
  const fields = Object.entries(data as Readonly<Record<string, LaneValue>>);
  return Object.fromEntries(fields.filter(([name]) => name !== 'role'));
}

const VIEW: ServerView = {
  role: roleOf,
  rank: () => 0,
  describe: (program) => {
    const { state, ...fields } = fieldsOf(program);
    const told = Object.entries(fields).map(([name, value]) => `${name} ${textOf(value)}`);
    return [roleOf(program), ...(state === undefined ? [] : [textOf(state)]), ...told].join(' ');
  },
};

const readLane: LaneReader = (program) => {
  const fields = fieldsOf(program);
  return { tone: 'rest', role: roleOf(program), label: '', fields };
};

function textOf(value: LaneValue): string {
  return typeof value === 'string' ? value : JSON.stringify(value);
}
