import { testIsolationLevels } from './compare-isolation.ts';

testIsolationLevels(100);
