import { countCases } from '../../support/seeds.ts';
import { testReasons } from './verify-reasons.ts';

testReasons(countCases({ gate: 4_000, soak: 20_000 }));
