import { countCases } from '../../support/seeds.ts';
import { testIsolationLevels } from './compare-isolation.ts';

testIsolationLevels(countCases({ gate: 1_200, soak: 5_000 }));
