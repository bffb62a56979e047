import { testIsolationLevels } from './compare-isolation.ts';

testIsolationLevels(1_200);
