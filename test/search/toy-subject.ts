import { readSubject, type Protocols, type Subject } from '../../src/search/documents/document.ts';
import { toy } from '../scenario/toy-protocol.ts';

const HEAD: Readonly<Record<string, string>> = {
  name: 'name: toy-run',
  title: 'title: a test',
  protocol: 'protocol: toy',
  topology: 'topology: { servers: 3, clients: 3 }',
  network: 'network: { latency: [1ms, 4ms] }',
  duration: 'duration: 300ms',
  liveness: 'liveness: 300ms',
  workload: 'workload: { mix: { read: 1, write: 1 }, think: [1ms, 5ms] }',
};

/** Builds a subject for the toy protocol. Each line replaces the default line with the same key. */
export function toySubject(lines: readonly string[] = [], protocols: Protocols = { toy }): Subject {
  const defaults = Object.entries(HEAD).filter(
    ([key]) => !lines.some((line) => line.startsWith(`${key}:`)),
  );
  const text = [...defaults.map(([, line]) => line), ...lines].join('\n');
  return readSubject(text, 'toy-run.yaml', protocols);
}

/** A nemesis with short, frequent faults. */
export const NEMESIS = 'nemesis: { profile: default, gap: [10ms, 40ms], for: [10ms, 40ms] }';
