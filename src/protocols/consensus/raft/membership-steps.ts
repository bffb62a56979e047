import type { NodeId } from '../../../sim/engine/env.ts';
import { durationUs } from '../../kit/config/durations.ts';
import { ConfigError } from '../../kit/protocol.ts';
import type { Membership } from './membership.ts';

/** What the operator does at some time: these servers, by name, come in as voters, those go. */
export interface MembershipStep {
  readonly atUs: number;
  readonly add: readonly string[];
  readonly remove: readonly string[];
}

const KEY = 'reconfigure';
const EXAMPLE = 'write for example [{ at: 2s, remove: n1 }, { at: 5s, add: n1 }]';

/**
 * Checks the `reconfigure:` of a scenario.
 * @throws ConfigError
 */
export function parseMembershipSteps(value: unknown): readonly MembershipStep[] {
  if (!Array.isArray(value)) throw new ConfigError(KEY, `${KEY} is no list of steps`, EXAMPLE);
  const steps = value.map((entry: unknown, index) => parseStep(entry, `${KEY}[${index}]`));
  return steps.sort((a, b) => a.atUs - b.atUs);
}

function parseStep(entry: unknown, place: string): MembershipStep {
  const refuse = (reason: string): never => {
    throw new ConfigError(KEY, `${place} ${reason}`, EXAMPLE);
  };
  if (typeof entry !== 'object' || entry === null || Array.isArray(entry))
    return refuse('is no step');
  const step = entry as Readonly<Record<string, unknown>>;
  for (const key of Object.keys(step))
    if (!['at', 'add', 'remove'].includes(key)) refuse(`has no key "${key}"`);
  const [add, remove] = [namesIn(step['add']), namesIn(step['remove'])];
  if (add === null || remove === null) return refuse('names no servers in add or remove');
  if (add.length + remove.length === 0) refuse('neither adds nor removes a server');
  const both = add.find((name) => remove.includes(name));
  if (both !== undefined) refuse(`both adds and removes ${both}`);
  return { atUs: durationUs(KEY, step['at'], `${place}.at`), add, remove };
}

/** A name or a list of names; null: neither. */
function namesIn(value: unknown): readonly string[] | null {
  const names: readonly unknown[] = Array.isArray(value)
    ? value
    : value === undefined
      ? []
      : [value];
  return names.every((name) => typeof name === 'string') ? names : null;
}

/** Every server that the steps name. */
export function serversInSteps(value: unknown): readonly string[] {
  if (!Array.isArray(value)) return [];
  return value.flatMap((entry: unknown) => {
    if (typeof entry !== 'object' || entry === null) return [];
    const { add, remove } = entry as Readonly<Record<string, unknown>>;
    return [...(namesIn(add) ?? []), ...(namesIn(remove) ?? [])];
  });
}

/** Voters and learners to ask for next. */
interface NextMembership {
  readonly voters: readonly NodeId[];
  readonly learners: readonly NodeId[];
}

/**
 * The next change towards what the steps that are due want together, or null when it is so. Who comes in is a learner first;
 * `atOnce`: all voters may change together, else one at a time.
 */
export function nextTowards(
  due: readonly MembershipStep[],
  { voters, learners }: Membership,
  idOf: (name: string) => NodeId,
  atOnce: boolean,
): NextMembership | null {
  const wanted = new Map<NodeId, boolean>();
  for (const { add, remove } of due) {
    for (const name of add) wanted.set(idOf(name), true);
    for (const name of remove) wanted.set(idOf(name), false);
  }
  const ids = [...wanted.keys()];
  const arriving = ids.filter((id) => wanted.get(id) === true && !voters.includes(id));
  const unknown = arriving.filter((id) => !learners.includes(id));
  if (unknown.length > 0) return { voters, learners: [...learners, ...unknown] };
  const leaving = ids.filter(
    (id) => wanted.get(id) === false && (voters.includes(id) || learners.includes(id)),
  );
  const changing = [...arriving, ...leaving].slice(0, atOnce ? undefined : 1);
  if (changing.length === 0) return null;
  return {
    voters: [
      ...voters.filter((id) => !changing.includes(id)),
      ...changing.filter((id) => wanted.get(id) === true),
    ],
    learners: learners.filter((id) => !changing.includes(id)),
  };
}
