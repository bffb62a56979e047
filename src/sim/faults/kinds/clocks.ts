import type { RandomStream } from '../../engine/random.ts';
import type { TargetSelector } from '../fault.ts';
import { defineFault, ONE, ONE_CLIENT } from '../fault-definition.ts';
import { needed } from '../fault-keys.ts';
import { NOTHING, onEach, type HitNode } from '../node-endings.ts';

const TARGET = needed('target', 'target', 'the nodes whose clocks are affected');

/** Clock faults, which change the time that a node reads and the rate of its timers. */
export const CLOCKS = {
  'clock-drift': defineFault({
    says: 'the clocks run fast or slow; if drifts overlap, the most recent one applies',
    on: 'clock',
    keys: {
      target: TARGET,
      ppm: needed(
        'ppm',
        'ppm',
        'the drift in parts per million; a negative value slows the clocks',
      ),
    },
    begin: ({ target, ppm }, site) =>
      onEach(target, site, (hit) => {
        const { node, host, holds, effect } = hit;
        effect.count += 1;
        const takeOff = holds.drifts.add(node, ppm);
        const drift = (): void => {
          host.clock.setDrift(holds.drifts.of(node), site.world.simulation.nowUs);
          host.clockChanged();
        };
        drift();
        return () => {
          takeOff();
          drift();
        };
      }),
    words: ({ target, ppm }) => `skew the clock rate of ${target} by ${ppm} ppm`,
    describePast: ({ target }, { ppm }) =>
      `made the clocks of ${target} run ${Number((Math.abs(ppm) / 10_000).toPrecision(2))}% ${ppm < 0 ? 'slow' : 'fast'}`,
    nemesisEntries: {
      'clock-drift': {
        says: 'the clocks of one server run up to 10% fast or slow',
        draw: drift(ONE),
      },
      'clock-drift-client': {
        says: 'the clocks of one client run up to 10% fast or slow',
        draw: drift(ONE_CLIENT),
      },
    },
  }),
  'clock-step': defineFault({
    says: 'the wall clock jumps, and stays wrong until another step corrects it',
    on: 'clock',
    keys: {
      target: TARGET,
      by: needed('change', 'byUs', 'the size of the jump; a negative value sets the clock back'),
    },
    atOnce: true,
    begin: ({ target, byUs }, site) =>
      onEach(target, site, ({ node, host, effect }) => {
        effect.count += 1;
        host.clock.step(byUs);
        host.clockChanged();
        site.world.simulation.observer?.onNodeChange?.(node, 'clock-step');
        return NOTHING;
      }),
    words: ({ target, by }) => `step the wall clock of ${target} by ${by}`,
    describePast: ({ target, by }) => `stepped the wall clock of ${target} by ${by}`,
    nemesisEntries: {
      'clock-step': {
        says: 'the wall clock of one server jumps forward or back by up to 2 s',
        draw: step(ONE, 2_000_000),
      },
      'clock-jump': {
        says: 'the wall clock of one server jumps by up to an hour, as after a VM suspend or a wrong time zone',
        draw: step(ONE, 3_600_000_000),
      },
      'clock-step-client': {
        says: 'the wall clock of one client jumps forward or back by up to 2 s',
        draw: step(ONE_CLIENT, 2_000_000),
      },
    },
  }),
  'clock-freeze': defineFault({
    says: 'the clocks stop, and resume when the last freeze ends',
    on: 'clock',
    keys: { target: TARGET },
    begin: ({ target }, site) =>
      onEach(target, site, (hit) => {
        hit.effect.count += 1;
        hit.holds.frozen.add(hit.node);
        setFrozen(hit, true);
        return () => {
          if (hit.holds.frozen.release(hit.node)) setFrozen(hit, false);
        };
      }),
    words: ({ target }) => `freeze the clocks of ${target}`,
    describePast: ({ target }) => `froze the clocks of ${target}`,
    nemesisEntries: {
      'clock-freeze': {
        says: 'the clocks of one server stop',
        draw: () => ({ target: ONE }),
      },
    },
  }),
};

function setFrozen({ world, host }: HitNode, frozen: boolean): void {
  host.clock.setFrozen(frozen, world.simulation.nowUs);
  host.clockChanged();
}

type Drawn<Fields> = (stream: RandomStream) => { readonly target: TargetSelector } & Fields;

function drift(target: TargetSelector): Drawn<{ readonly ppm: number }> {
  return (stream) => ({ target, ppm: stream.between(-100_000, 100_000) });
}

function step(target: TargetSelector, mostUs: number): Drawn<{ readonly byUs: number }> {
  return (stream) => ({ target, byUs: stream.between(-mostUs, mostUs) });
}
