import { factText, type Fact } from '../../util/index.ts';
import type { FigureDefinition } from '../../protocols/index.ts';

/** Names and describes the metric of one node or key. */
export function nameMetric(
  name: Fact,
  sentence: Fact,
): Pick<FigureDefinition, 'name' | 'sentence' | 'facts'> {
  return { name: factText(name), sentence: factText(sentence), facts: { name, sentence } };
}
