import { figuresOf, figureTable, type FigureRows } from '../../kit/figures.ts';
import type { Figure, FigureDefinition } from '../../kit/protocol.ts';
import type { LockJudge } from './lock-judge.ts';

const FIGURES = {
  grants: ['count', 'how often the service gave a lock'],
  'overrun-max': [
    'us',
    'the longest time that a client believed in a grant which the service had ended',
  ],
} as const satisfies FigureRows;

/** What {@link LockJudge} measures of any lock service. */
export const lockFigureTable: readonly FigureDefinition[] = figureTable(FIGURES);

export function lockFigures({ measures }: LockJudge): readonly Figure[] {
  return figuresOf(FIGURES, { grants: measures.grants, 'overrun-max': measures.overrunUs });
}
