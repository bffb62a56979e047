import { testAppends, testMixedValues } from './compare-mixed-values.ts';

const HISTORIES = 250;

testMixedValues(HISTORIES);
testAppends(HISTORIES);
