// The benchmarks of `splitbrain bench`.

export { BENCHMARKS } from './benchmarks.ts';
