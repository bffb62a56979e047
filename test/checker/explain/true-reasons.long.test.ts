import { testReasons } from './verify-reasons.ts';

testReasons(4_000);
