import type { RaftClass, RaftClasses } from '../node.ts';
import type { PlantedBug } from '../../../kit/protocol.ts';

type RaftBug = PlantedBug<RaftClasses>;

/** The rules that a bug overrides: the methods that its class has beyond the correct code's. */
function rulesOf({ classes }: RaftBug): string[] {
  const core = classes?.core;
  if (core === undefined) return [];
  return Object.getOwnPropertyNames(core.prototype).filter((name) => name !== 'constructor');
}

/** Private fields are visible in the text of a class only; they are made by its own constructor. */
function keepsState({ classes }: RaftBug): boolean {
  const core = classes?.core;
  return core !== undefined && /#\w/.test(Function.prototype.toString.call(core));
}

/** Why these bugs cannot be planted together, or null. */
export function findConflict(bugs: readonly RaftBug[]): string | null {
  const ids = new Map<string, string>();
  for (const bug of bugs) {
    const { id } = bug;
    for (const rule of bug.classes?.client === undefined ? rulesOf(bug) : ['the client']) {
      const other = ids.get(rule);
      if (other !== undefined)
        return `the bugs "${other}" and "${id}" override the same rule, ${rule}: only one of them would be there`;
      ids.set(rule, id);
    }
  }
  const [first, second] = bugs.filter(keepsState);
  if (first === undefined || second === undefined) return null;
  return `the bugs "${first.id}" and "${second.id}" both keep state of their own, which cannot be combined`;
}

/** Returns the correct classes with all of these bugs in them. The bugs must not conflict. */
export function combine(bugs: readonly RaftBug[], correct: RaftClasses): RaftClasses {
  const clients = bugs.flatMap(({ classes }) => classes?.client ?? []);
  return { core: combineCores(bugs, correct.core), client: clients[0] ?? correct.client };
}

function combineCores(bugs: readonly RaftBug[], correct: RaftClass): RaftClass {
  const cores = [...bugs]
    .sort((a, b) => Number(keepsState(b)) - Number(keepsState(a)))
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
