// Overview: Planted Raft bugs for mutation testing, grouped by topic. Each is a subclass that
// overrides a rule, and `setups.ts` gives the conditions that expose it.

import type { RaftClass, RaftClasses } from '../node.ts';
import type { PlantedBug } from '../../../kit/protocol.ts';

type RaftBug = PlantedBug<RaftClasses>;

/** Returns the names of the methods that a bug's subclass overrides. */
function listOverrides({ classes }: RaftBug): string[] {
  const core = classes?.core;
  if (core === undefined) return [];
  return Object.getOwnPropertyNames(core.prototype).filter((name) => name !== 'constructor');
}

/**
 * Detects private fields from the class source. Only the class's constructor can create them, so
 * such a class must be the base of a combination.
 */
function hasPrivateState({ classes }: RaftBug): boolean {
  const core = classes?.core;
  return core !== undefined && /#\w/.test(Function.prototype.toString.call(core));
}

/** Returns the reason why these bugs cannot be combined, or null if they can. */
export function findConflict(bugs: readonly RaftBug[]): string | null {
  const ids = new Map<string, string>();
  for (const bug of bugs) {
    const { id } = bug;
    for (const rule of bug.classes?.client === undefined ? listOverrides(bug) : ['the client']) {
      const other = ids.get(rule);
      if (other !== undefined)
        return `the bugs "${other}" and "${id}" both override ${rule}, so only one of them would take effect`;
      ids.set(rule, id);
    }
  }
  const [first, second] = bugs.filter(hasPrivateState);
  if (first === undefined || second === undefined) return null;
  return `the bugs "${first.id}" and "${second.id}" cannot be combined because both have private state`;
}

/** Returns classes that contain all of these bugs. The bugs must not conflict. */
export function combine(bugs: readonly RaftBug[], correct: RaftClasses): RaftClasses {
  const clients = bugs.flatMap(({ classes }) => classes?.client ?? []);
  return { core: combineCores(bugs, correct.core), client: clients[0] ?? correct.client };
}

function combineCores(bugs: readonly RaftBug[], correct: RaftClass): RaftClass {
  const cores = [...bugs]
    .sort((a, b) => Number(hasPrivateState(b)) - Number(hasPrivateState(a)))
    .flatMap(({ classes }) => classes?.core ?? []);
  const [base = correct, ...others] = cores;
  if (others.length === 0) return base;
  const Combined = class extends base {};
  for (const { prototype } of others)
    for (const name of Object.getOwnPropertyNames(prototype))
      if (name !== 'constructor')
        Object.defineProperty(
          Combined.prototype,
          name,
          Object.getOwnPropertyDescriptor(prototype, name)!,
        );
  return Combined;
}
