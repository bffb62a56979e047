import { describeArgument, formatLiteral } from './call-mistakes.ts';
import { RandomStream } from './random.ts';

/** The stream that `env.random()` returns. It rejects the arguments that would give wrong odds. */
export class NodeRandomStream extends RandomStream {
  override below(bound: number): number {
    if (!(bound >= 0))
      throw new RangeError(
        `random().below(): expected a number of 1 or more, got ${describeArgument(bound)}`,
      );
    return super.below(bound);
  }

  override between(low: number, high: number): number {
    if (typeof low !== 'number' || !Number.isFinite(high - low))
      throw new RangeError(
        `random().between(): expected two numbers, got ${describeArgument(low)} and ${describeArgument(high)}`,
      );
    return low + super.below(high - low + 1);
  }

  override chance(perMillion: number): boolean {
    if (perMillion >= 1 || perMillion <= 0) return super.chance(perMillion);
    const fraction = typeof perMillion === 'number' && perMillion < 1 ? perMillion : 0.5;
    throw new RangeError(
      `random().chance() takes parts per million, got ${describeArgument(perMillion)}. For a probability of ${fraction}, write ${formatLiteral(fraction * 1_000_000)}`,
    );
  }

  /** Without this, `env.random() < 0.5` would always be false. */
  override valueOf(): never {
    throw new TypeError(
      "env.random() returns a stream, not a number. Write env.random('purpose').between(1, 6) or .chance(500_000)",
    );
  }
}
