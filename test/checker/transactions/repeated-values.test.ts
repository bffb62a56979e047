import { testRepeatedValues } from './compare-repeated-values.ts';

testRepeatedValues(12);
