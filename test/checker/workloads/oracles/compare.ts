import { check } from '../../../../src/checker/check.ts';
import { canonicalJson } from '../../../../src/history/canonical-json.ts';
import { drawFrom } from '../../oracle/random-histories.ts';
import { COLLECTION_ORACLES } from './collections.ts';
import { KAFKA_ORACLE } from './kafka.ts';
import { NUMBER_ORACLES } from './numbers.ts';
import { recordHistory, type Oracle } from './oracle.ts';
import { STORE_ORACLES } from './stores.ts';
import { FIRST_SEED } from '../../../support/seeds.ts';

export const ORACLES: readonly Oracle[] = [
  ...COLLECTION_ORACLES,
  ...NUMBER_ORACLES,
  ...STORE_ORACLES,
  KAFKA_ORACLE,
];

export interface Comparison {
  /** The number of histories that passed and exercised the workload. */
  readonly holds: number;
  readonly violated: number;
  /** The histories on which the checker and the oracle disagree, as text. */
  readonly differences: readonly string[];
}

/** Checks the histories of the seeds from 1 to `count`. */
export function compareWithOracle({ model, start, explains }: Oracle, count: number): Comparison {
  const differences: string[] = [];
  let [holds, violated] = [0, 0];
  for (let seed = FIRST_SEED; seed < FIRST_SEED + count; seed++) {
    const draw = drawFrom(seed);
    const system = start(draw);
    const history = recordHistory(system, draw);
    const options = system.options ?? {};
    const { verdict, vacuous, summary } = check(history, { ...options, model });
    const operations = history.operations();
    if (verdict === 'violated') violated++;
    if (verdict === 'holds' && vacuous === undefined) holds++;
    if ((verdict === 'violated') !== explains(operations, options)) continue;
    const lines = operations.map(
      ({ process, f, input, output, status, invoke, complete }) =>
        `${invoke}-${complete} p${process} ${f} ${canonicalJson(input)} ${status} ${canonicalJson(output)}`,
    );
    differences.push([`seed ${seed}, ${canonicalJson(options)}: ${summary}`, ...lines].join('\n'));
  }
  return { holds, violated, differences };
}
