import { countCases } from '../../support/seeds.ts';
import { testReasons } from './verify-reasons.ts';

testReasons(countCases({ gate: 500, soak: 4_000 }));
