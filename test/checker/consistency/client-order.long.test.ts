import { countCases } from '../../support/seeds.ts';
import { testAppends, testMixedValues } from './compare-mixed-values.ts';

const HISTORIES = countCases({ gate: 250, soak: 2_000 });

testMixedValues(HISTORIES);
testAppends(HISTORIES);
