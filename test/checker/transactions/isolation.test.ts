import { countCases } from '../../support/seeds.ts';
import { testIsolationLevels } from './compare-isolation.ts';

testIsolationLevels(countCases({ gate: 100, soak: 1_200 }));
