// Traits say what a fault does. Assumptions, suites and checks select faults by them, so that a new
// kind of fault needs no entry in any list.

import type { DeclaredTrait, FaultDefinition } from './fault-definition.ts';
import { getFaultDefinition, type FaultAction, type FaultKind } from './fault-kinds.ts';
import type { TargetSelector } from './target-selector.ts';

/** The effects of a fault. All but the declared traits follow from `on` and `takesDown`. */
export type EffectTrait =
  | DeclaredTrait
  | 'restarts'
  | 'cuts-links'
  | 'needs-disk'
  | 'needs-sockets';

/** The effects, targets and length of a random fault. */
export type FaultTrait =
  | EffectTrait
  /** Clients, or the links between clients and servers. Every other fault `hits-servers`. */
  | 'hits-clients'
  | 'hits-servers'
  /** The target is always the leader. */
  | 'hits-leader'
  /** The target is always one random node. */
  | 'hits-one'
  /** The target may be several servers at once. */
  | 'hits-many'
  /** It outlasts one of the system's timeouts. Every other fault is `short`. */
  | 'long'
  | 'short';

const BY_RESOURCE: Readonly<Record<FaultDefinition['on'], readonly EffectTrait[]>> = {
  links: ['cuts-links'],
  messages: [],
  process: [],
  disk: ['needs-disk'],
  clock: [],
  sockets: ['needs-sockets'],
};

/** Returns whether an action has a trait or, given only a kind, whether its actions may have it. */
export function hasTrait(fault: FaultKind | FaultAction, trait: EffectTrait): boolean {
  const traits =
    typeof fault === 'string'
      ? listEffects(getFaultDefinition(fault))
      : listEffects(getFaultDefinition(fault.kind), fault);
  return traits.includes(trait);
}

/** Derives the traits of a nemesis entry from a sample of the actions that it draws. */
export function deriveTraits(
  definition: FaultDefinition,
  sample: readonly FaultAction[],
  isLong: boolean,
): ReadonlySet<FaultTrait> {
  const traits = new Set<FaultTrait>(sample.flatMap((action) => listEffects(definition, action)));
  const hitsClients = sample
    .flatMap((action) => Object.values(action) as (TargetSelector | null)[])
    .some((field) => field?.kind === 'clients' || field?.kind === 'random-clients');
  traits.add(hitsClients ? 'hits-clients' : 'hits-servers').add(isLong ? 'long' : 'short');
  const reaches = sample.map((action) => ('target' in action ? getReach(action.target) : null));
  const [first = null] = reaches;
  if (reaches.includes('hits-many')) traits.add('hits-many');
  else if (first !== null && reaches.every((reach) => reach === first)) traits.add(first);
  return traits;
}

function getReach(target: TargetSelector): FaultTrait {
  if (target.kind === 'role') return 'hits-leader';
  return 'count' in target && target.count === 1 ? 'hits-one' : 'hits-many';
}

function listEffects(definition: FaultDefinition, action?: FaultAction): EffectTrait[] {
  const { on, takesDown, harmless, traits } = definition;
  if (harmless === true) return [];
  const declared = typeof traits === 'function' ? action && traits(action) : traits;
  const effects = [...BY_RESOURCE[on], ...(declared ?? presumeWorst(definition))];
  if (takesDown === true) effects.push('restarts');
  if (effects.includes('interrupts-write')) effects.push('needs-disk');
  return effects;
}

/** A fault whose traits were forgotten must not reach code that is not meant to survive it. */
function presumeWorst({ on, takesDown }: FaultDefinition): readonly DeclaredTrait[] {
  switch (on) {
    case 'process':
      return takesDown === true ? ['loses-unsynced-data'] : ['pauses'];
    case 'disk':
      return takesDown === true
        ? ['loses-unsynced-data', 'loses-synced-data']
        : ['blocks-fsync', 'fails-fsync'];
    case 'messages':
      return [
        'drops-messages',
        'delays-messages',
        'holds-messages',
        'duplicates-messages',
        'reorders-messages',
      ];
    case 'clock':
      return ['changes-clock', 'steps-clock', 'jumps-clock'];
    case 'links':
    case 'sockets':
      return [];
  }
}
