import { testAppends, testMixedValues } from './compare-mixed-values.ts';

testMixedValues(12);
testAppends(70);
