import { toTexts, fact } from '../../../util/index.ts';
import type { RandomStream } from '../../engine/random.ts';
import type { TargetSelector } from '../target-selector.ts';
import { defineFault, RANDOM_SERVER, RANDOM_CLIENT, SERVERS } from '../fault-definition.ts';
import { omittableKey, requiredKey } from '../fault-keys.ts';
import { NO_OP, applyToTargets, type TargetNode } from '../node-faults.ts';

/** The largest changes that the random faults draw. */
export const MAX_DRIFT_PPM = 100_000;
export const MAX_STEP_US = 2_000_000;
export const MAX_JUMP_US = 3_600_000_000;
export const MAX_SHARED_JUMP_US = 60_000_000;

const TARGET = requiredKey('target', 'target', 'the nodes whose clocks are affected');

/** Clock faults, which change the time that a node reads and the rate of its timers. */
export const CLOCKS = {
  'clock-drift': defineFault({
    description: 'the clocks run fast or slow; if drifts overlap, the most recent one applies',
    on: 'clock',
    keys: {
      target: TARGET,
      ppm: requiredKey(
        'ppm',
        'ppm',
        'the drift in parts per million; a negative value slows the clocks',
      ),
    },
    traits: ['changes-clock', 'drifts-clock'],
    begin: ({ target, ppm }, context) =>
      applyToTargets(target, context, (hit) => {
        const { node, host, holds, effect } = hit;
        effect.count += 1;
        const removeDrift = holds.drifts.add(node, ppm);
        const drift = (): void => {
          host.clock.setDrift(holds.drifts.of(node), context.world.simulation.nowUs);
          host.clockChanged();
        };
        drift();
        return () => {
          removeDrift();
          drift();
        };
      }),
    format: ({ target, ppm }) => fact`skew the clock rate of ${target} by ${ppm} ppm`,
    describePast: ({ target }, { ppm }) =>
      `made the clocks of ${target} run ${Number((Math.abs(ppm) / 10_000).toPrecision(2))}% ${ppm < 0 ? 'slow' : 'fast'}`,
    nemesisEntries: {
      'clock-drift': {
        description: 'the clocks of one server run up to 10% fast or slow',
        draw: drift(RANDOM_SERVER),
      },
      'clock-drift-client': {
        description: 'the clocks of one client run up to 10% fast or slow',
        draw: drift(RANDOM_CLIENT),
      },
    },
  }),
  'clock-step': defineFault({
    description: 'the wall clock jumps, and stays wrong until another step corrects it',
    on: 'clock',
    keys: {
      target: TARGET,
      by: requiredKey(
        'change',
        'byUs',
        'the size of the jump; a negative value sets the clock back',
      ),
    },
    atOnce: true,
    traits: ({ byUs }) =>
      Math.abs(byUs) > MAX_STEP_US
        ? ['changes-clock', 'steps-clock', 'jumps-clock']
        : ['changes-clock', 'steps-clock'],
    begin: ({ target, byUs }, context) =>
      applyToTargets(target, context, ({ node, host, effect }) => {
        effect.count += 1;
        host.clock.step(byUs);
        host.clockChanged();
        context.world.simulation.observer?.onNodeChange?.(node, 'clock-step');
        return NO_OP;
      }),
    format: ({ target, by }) => fact`step the wall clock of ${target} by ${by}`,
    describePast: ({ target, by }) => `stepped the wall clock of ${target} by ${by}`,
    nemesisEntries: {
      'clock-step': {
        description: 'the wall clock of one server jumps forward or back by up to 2 s',
        draw: generateStep(RANDOM_SERVER, MAX_STEP_US),
      },
      'clock-jump': {
        description:
          'the wall clock of one server jumps by up to an hour, as after a VM suspend or a wrong time zone',
        draw: generateStep(RANDOM_SERVER, MAX_JUMP_US),
      },
      'clock-jump-all': {
        description:
          'the wall clocks of all servers jump forward by up to a minute, as after a correction of their time source',
        draw: (stream) => ({ target: SERVERS, byUs: stream.between(1, MAX_SHARED_JUMP_US) }),
      },
      'clock-step-client': {
        description: 'the wall clock of one client jumps forward or back by up to 2 s',
        draw: generateStep(RANDOM_CLIENT, MAX_STEP_US),
      },
    },
  }),
  'clock-freeze': defineFault({
    description: 'the clocks stop, and resume when the last freeze ends',
    on: 'clock',
    keys: { target: TARGET },
    traits: ['changes-clock', 'freezes-clock'],
    begin: ({ target }, context) =>
      applyToTargets(target, context, (hit) => {
        hit.effect.count += 1;
        hit.holds.frozen.add(hit.node);
        setFrozen(hit, true);
        return () => {
          if (hit.holds.frozen.release(hit.node)) setFrozen(hit, false);
        };
      }),
    format: ({ target }) => fact`freeze the clocks of ${target}`,
    describePast: ({ target }) => `froze the clocks of ${target}`,
    nemesisEntries: {
      'clock-freeze': {
        description: 'the clocks of one server stop',
        draw: () => ({ target: RANDOM_SERVER }),
      },
    },
  }),
  'start-date': defineFault({
    description:
      'the run starts at another date than `startDate`; `auto` chooses dates in this way, so that shrinking can tell whether they matter',
    on: 'clock',
    keys: {
      date: requiredKey('date', 'dateMs', 'the date at which all clocks start, before the set-up'),
      reason: omittableKey('text', 'reason', 'what is special about the date, for the report'),
    },
    atOnce: true,
    endsItself: true,
    traits: [],
    // The simulation was created with this date, so it only remains to be reported.
    begin: (_action, { world, effect, complete }) => {
      effect.count += world.servers.length;
      complete();
      return { targets: world.servers, end: NO_OP, endAmong: NO_OP };
    },
    format: (text) => fact`start ${describeStart(toTexts(text))}`,
    describePast: (text) => `started ${describeStart(text)}`,
  }),
  'extend-duration': defineFault({
    description:
      'the fault phase lasts longer than `duration`; the systematic plan reaches late background work in this way',
    on: 'clock',
    keys: {
      extendBy: requiredKey('duration', 'extendByUs', 'the time that is added to `duration`'),
    },
    atOnce: true,
    endsItself: true,
    harmless: true,
    begin: ({ extendByUs }, { world, effect, extendPhase, complete }) => {
      extendPhase(extendByUs);
      effect.count += world.servers.length;
      complete();
      return { targets: world.servers, end: NO_OP, endAmong: NO_OP };
    },
    format: (text) => fact`extend the run by ${text.extendBy}`,
    describePast: (text) => `extended the run by ${text.extendBy}`,
  }),
};

function describeStart({ date, reason }: Readonly<Record<'date' | 'reason', string>>): string {
  return `the clocks at ${date}${reason === '' ? '' : ` (${reason})`}`;
}

function setFrozen({ world, host }: TargetNode, frozen: boolean): void {
  host.clock.setFrozen(frozen, world.simulation.nowUs);
  host.clockChanged();
}

type FieldGenerator<Fields> = (
  stream: RandomStream,
) => { readonly target: TargetSelector } & Fields;

function drift(target: TargetSelector): FieldGenerator<{ readonly ppm: number }> {
  return (stream) => ({ target, ppm: stream.between(-MAX_DRIFT_PPM, MAX_DRIFT_PPM) });
}

function generateStep(
  target: TargetSelector,
  maxUs: number,
): FieldGenerator<{ readonly byUs: number }> {
  return (stream) => ({ target, byUs: stream.between(-maxUs, maxUs) });
}
