import { describe, expect, it } from 'vitest';
import { check } from '../../../src/checker/check.ts';
import { recorded } from './op.ts';
import { VIOLATIONS } from './violations.ts';

describe('a linearizability violation is explained by the expected counterexample', () => {
  it.each(VIOLATIONS.map((violation) => [violation.name, violation] as const))(
    '%s',
    async (name, violation) => {
      const verdict = check(recorded(violation.ops), {
        model: violation.model,
        ...('initial' in violation ? { initial: violation.initial } : {}),
      });
      expect(verdict.verdict).toBe('violated');
      for (const detail of violation.details) expect(verdict.summary).toContain(detail);
      expect(verdict.core).toEqual(violation.core);
      expect(verdict.coreIsMinimal).toBe(true);
      await expect(`${verdict.explanation}\n`).toMatchFileSnapshot(
        `./explanations/${name.replaceAll(' ', '-')}.txt`,
      );
    },
  );
});
