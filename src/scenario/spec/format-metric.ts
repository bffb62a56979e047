import type { Figure } from '../../protocols/index.ts';
import { formatDuration } from './units.ts';

/** Formats a metric's value with its unit: `1.204 s`, `37`, `12%`. */
export function formatMetric({ unit, value }: Figure): string {
  if (unit === 'us') return formatDuration(value);
  return unit === 'percent' ? `${value}%` : String(value);
}
