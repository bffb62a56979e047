import { expect, it } from 'vitest';
import { NumberedNames } from '../../../../src/protocols/messaging/notification/numbered-names.ts';

it('returns the correct name for each prefix and number, even after its cache is cleared', () => {
  const names = new NumberedNames((word, number) => `${word} v${number}`);
  for (let round = 0; round < 2; round += 1)
    for (let word = 0; word < 12_000; word += 1)
      for (const number of [0, 3]) {
        const name = names.of(`w${word}`, number);
        if (name !== `w${word} v${number}`) expect(name).toBe(`w${word} v${number}`);
      }
  expect(names.of('w11999', 3)).toBe('w11999 v3');
  expect(names.of('w11999', 12)).toBe('w11999 v12');
});
