import { testLateCores } from './verify-late-cores.ts';

testLateCores(400);
