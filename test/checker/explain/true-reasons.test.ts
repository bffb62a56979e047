import { testReasons } from './verify-reasons.ts';

testReasons(500);
