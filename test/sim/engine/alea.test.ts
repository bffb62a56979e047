import { expect, it } from 'vitest';

import { Alea } from '../../../src/sim/engine/alea.ts';

const draw = (generator: Alea): number[] => Array.from({ length: 5 }, () => generator.next());

it('repeats its draws each time a saved state is restored', () => {
  const generator = new Alea('seed');
  draw(generator);
  const state = generator.getState();
  const expected = draw(generator);
  expect(draw(generator)).not.toEqual(expected);
  for (let round = 0; round < 2; round += 1) {
    generator.setState(state);
    expect(draw(generator)).toEqual(expected);
  }
});
