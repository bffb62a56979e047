import { countCases } from '../../support/seeds.ts';
import { testAppends, testMixedValues } from './compare-mixed-values.ts';

testMixedValues(countCases({ gate: 12, soak: 250 }));
testAppends(countCases({ gate: 70, soak: 250 }));
