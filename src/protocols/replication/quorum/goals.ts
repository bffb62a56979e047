import type { CoverageGoal } from '../../kit/protocol.ts';
import type { StoreConfig } from '../config.ts';
import type { StoreMonitor } from '../monitor.ts';
import type { Feature } from './observer.ts';
import { VersionMonitor } from './version-monitor.ts';

function createGoal(name: string, feature: Feature, minRuns: number): CoverageGoal<StoreMonitor> {
  return {
    name,
    minRuns,
    existsIn: ({ writes }: StoreConfig) => writes === 'quorum',
    isReached: (monitor) => monitor instanceof VersionMonitor && monitor.features.has(feature),
    appliesTo: (monitor) => monitor instanceof VersionMonitor && monitor.couldUse(feature),
  };
}

/** The goals of the leaderless store. */
export const goals: readonly CoverageGoal<StoreMonitor>[] = [
  createGoal('read repair', 'repair', 20),
  createGoal('delivered hint', 'hint', 20),
  createGoal('tombstone that hides a stale value', 'tombstone', 30),
];
